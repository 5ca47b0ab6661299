package org.hito.dashboard.report;

import java.time.LocalDate;
import java.util.List;
import org.hito.council.decision.Decision;
import org.hito.dashboard.report.PendingDecisions.PendingDecision;
import org.hito.dashboard.timeline.Timeline;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.budget.YearBudget;
import org.hito.organisation.register.RegisteredParticipant;
import org.hito.project.register.ProjectSummary;
import org.hito.results.reading.RatedIndicator;
import org.jspecify.annotations.Nullable;

/**
 * The management report's data for one initiative, limited to what the reader may see.
 *
 * @param day the end of the period, as of which everything is shown
 * @param funds its money in the period's calendar year. The line has the cumulative money
 * @param decisions those of the reporting period
 * @param year null if none is running, or if the reader is recused from it
 * @param firms the participating firms
 * @param recorded false for a period before Hito kept the initiative, whose projects and firms are unknown
 * @param changed whether one of its records is known to differ from the audit log
 */
public record ReportChapter(
        Timeline.Line line,
        LocalDate day,
        YearFunds funds,
        List<PendingDecision> pending,
        List<Decision> decisions,
        @Nullable RunningYear year,
        YearBudget budget,
        List<RatedIndicator> indicators,
        List<ProjectSummary> projects,
        List<RegisteredParticipant> firms,
        boolean recorded,
        boolean changed) {}
