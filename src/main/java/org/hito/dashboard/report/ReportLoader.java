package org.hito.dashboard.report;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.record.KnownDifferences;
import org.hito.council.decision.Decision;
import org.hito.council.decision.DecisionRegister;
import org.hito.dashboard.report.PendingDecisions.PendingDecision;
import org.hito.dashboard.timeline.Timeline;
import org.hito.finance.totals.FundingPeriods;
import org.hito.initiative.InitiativeList;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.RunningYears;
import org.hito.operation.year.VisibleYears;
import org.hito.organisation.enrolment.Participation;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectSummary;
import org.hito.results.reading.RateIndicators;
import org.hito.results.reading.RatedIndicator;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Loads the report's data as the current user may read them. Initiatives with the worst status come first. */
@Component
public class ReportLoader {

    /** @param complete false if the filter matches more initiatives than the summary covers */
    public record Preview(
            ExecutiveSummary summary,
            ReportAchievements achievements,
            Map<UUID, List<RatedIndicator>> indicators,
            boolean complete) {}

    private static final int BATCH = 50;

    /** The percentage of the progress bar that loading takes. */
    static final int LOADED = 30;

    private final Timeline timeline;
    private final PendingDecisions pending;
    private final DecisionRegister decisions;
    private final RunningYears years;
    private final VisibleYears visibleYears;
    private final RateIndicators indicators;
    private final ProjectList projects;
    private final Participation participation;
    private final ReportProgress progress;
    private final KnownDifferences differences;
    private final FundingPeriods periods;
    private final AchievementLoader achievements;

    ReportLoader(
            Timeline timeline,
            PendingDecisions pending,
            DecisionRegister decisions,
            RunningYears years,
            VisibleYears visibleYears,
            RateIndicators indicators,
            ProjectList projects,
            Participation participation,
            ReportProgress progress,
            KnownDifferences differences,
            FundingPeriods periods,
            AchievementLoader achievements) {
        this.timeline = timeline;
        this.pending = pending;
        this.decisions = decisions;
        this.years = years;
        this.visibleYears = visibleYears;
        this.indicators = indicators;
        this.projects = projects;
        this.participation = participation;
        this.progress = progress;
        this.differences = differences;
        this.periods = periods;
        this.achievements = achievements;
    }

    /** Summarises the first initiatives by name, so that a page stays fast with any number of them. */
    @Transactional(readOnly = true)
    public Preview preview(InitiativeList.Filter filter, int limit, ReportPeriod period) {
        PageOf<Timeline.Line> page = timeline.page(filter.forReport(), null, limit, 0);
        List<Timeline.Line> lines =
                page.items().stream().sorted(ExecutiveSummary.WORST_FIRST).toList();
        return new Preview(
                new ExecutiveSummary(lines, pending.of(lines), period.year(), funds(lines, period.year())),
                achievements(lines, period),
                indicators(lines, period),
                page.next() == null);
    }

    @Transactional(readOnly = true)
    public Report of(InitiativeList.Filter filter, ReportPeriod period, ReportPeriod decided) {
        List<Timeline.Line> lines = PageOf.all(after -> timeline.page(filter.forReport(), after, PageLimit.MAX, 0))
                .sorted(ExecutiveSummary.WORST_FIRST)
                .toList();
        Map<UUID, YearFunds> funds = funds(lines, period.year());
        List<ReportChapter> chapters = new ArrayList<>();
        for (int i = 0; i < lines.size(); i += BATCH) {
            chapters.addAll(chapters(lines.subList(i, Math.min(i + BATCH, lines.size())), funds, period, decided));
            progress.update(LOADED * chapters.size() / lines.size());
        }
        return new Report(period, decided, chapters, achievements(lines, period));
    }

    private ReportAchievements achievements(List<Timeline.Line> lines, ReportPeriod period) {
        return achievements.of(lines.stream().map(Timeline.Line::initiative).toList(), period);
    }

    private Map<UUID, List<RatedIndicator>> indicators(List<Timeline.Line> lines, ReportPeriod period) {
        List<UUID> open = lines.stream()
                .map(Timeline.Line::initiative)
                .filter(it -> it.status().open())
                .map(InitiativeList.Row::id)
                .toList();
        return indicators.until(open, period.to());
    }

    private Map<UUID, YearFunds> funds(List<Timeline.Line> lines, int year) {
        return periods.of(lines.stream().map(it -> it.initiative().id()).toList(), year).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, it -> YearFunds.of(it.getValue())));
    }

    private List<ReportChapter> chapters(
            List<Timeline.Line> lines, Map<UUID, YearFunds> funds, ReportPeriod period, ReportPeriod decided) {
        List<UUID> ids = lines.stream().map(it -> it.initiative().id()).toList();
        Map<UUID, List<PendingDecision>> pendingOf =
                pending.of(lines).stream().collect(groupingBy(PendingDecision::initiative));
        Map<UUID, List<Decision>> decisionsOf = decisions.ofEach(ids, decided.from(), decided.to(), Integer.MAX_VALUE);
        Map<UUID, RunningYear> yearOf = years.in(ids, period.year());
        Map<UUID, List<RatedIndicator>> indicatorsOf = indicators(lines, period);
        Map<UUID, List<ProjectSummary>> projectsOf =
                projects.in(ids).stream().collect(groupingBy(ProjectSummary::initiative));
        return lines.stream()
                .map(line -> {
                    UUID id = line.initiative().id();
                    return new ReportChapter(
                            line,
                            Objects.requireNonNull(funds.get(id)),
                            pendingOf.getOrDefault(id, List.of()),
                            decisionsOf.getOrDefault(id, List.of()),
                            yearOf.containsKey(id) && visibleYears.areReadable(id) ? yearOf.get(id) : null,
                            indicatorsOf.getOrDefault(id, List.of()),
                            projectsOf.getOrDefault(id, List.of()),
                            participation.firms(id),
                            isChanged(AuditStream.initiative(id)));
                })
                .toList();
    }

    private boolean isChanged(AuditStream history) {
        return differences.isBroken(history) || differences.current().stream().anyMatch(it -> it.concerns(history));
    }
}
