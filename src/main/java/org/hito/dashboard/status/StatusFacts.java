package org.hito.dashboard.status;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.hito.council.round.matter.StalledVotes.StalledVote;
import org.hito.finance.totals.FundingSummary;
import org.hito.initiative.Initiative;
import org.hito.initiative.schedule.DateMoves;
import org.hito.initiative.schedule.Outlook.MilestoneForecast;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.RunningYear;
import org.hito.operation.year.YearStatus;
import org.hito.project.register.RunningProject;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;

/**
 * The records that determine the status of one initiative, the same for every reader.
 *
 * @param year null before the initiative operates and after it has closed
 * @param next the first milestone that is not approved, or null
 */
record StatusFacts(
        Initiative initiative,
        @Nullable RunningYear year,
        List<RatedIndicator> indicators,
        FundingSummary funding,
        List<RunningProject> projects,
        List<OverdueTask> tasks,
        List<Vote> votes,
        DateMoves.Moves moves,
        @Nullable MilestoneForecast next) {

    /** @param day of the first lapse or, for an adjourned matter, the last day for taking it up again */
    record Vote(StalledVote matter, LocalDate day) {}

    /** The actions of the running year. They count once the council has approved the plan. */
    List<YearAction> actions() {
        return year == null || year.year().status() == YearStatus.PLANNING ? List.of() : year.actions();
    }

    /** Whether there is anything to rate in this dimension. */
    boolean applies(Dimension dimension) {
        return initiative.status().open()
                && switch (dimension) {
                    case SCHEDULE -> true;
                    case PLAN -> !actions().isEmpty();
                    case RESULTS -> indicators.stream().anyMatch(it -> it.reading() != Reading.NO_DATA);
                    case FUNDING -> !funding.totals().isEmpty();
                    case PROJECTS -> !projects.isEmpty();
                };
    }

    String url() {
        return "/initiatives/" + initiative.id();
    }

    String url(YearAction action) {
        return yearUrl() + "#action-" + action.id();
    }

    String yearUrl() {
        return url() + "/years/" + Objects.requireNonNull(year).year().number();
    }

    String milestonesUrl() {
        return url() + "#plan-title";
    }
}
