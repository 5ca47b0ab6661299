package org.hito.dashboard.status;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hito.council.round.matter.StalledVotes.StalledVote;
import org.hito.dashboard.status.StatusFacts.Vote;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.totals.CurrencyTotals;
import org.hito.finance.totals.FundingCoverage;
import org.hito.finance.totals.YearGap;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.initiative.schedule.DayRange;
import org.hito.initiative.schedule.Outlook.MilestoneForecast;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.OperatingYear;
import org.hito.project.register.RunningProject;
import org.hito.results.reading.RatedIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;

/**
 * Finds the problems of one initiative, such as overdue work or a funding gap. {@link AlertSeverityRater} decides how serious they
 * are.
 */
final class AlertFinder {

    private final StatusFacts facts;
    private final LocalDate today;
    private final String home;
    private final List<Alert> alerts = new ArrayList<>();

    private AlertFinder(StatusFacts facts, LocalDate today) {
        this.facts = facts;
        this.today = today;
        this.home = facts.url();
    }

    /** A closed initiative has no alerts. */
    static List<Alert> find(StatusFacts facts, LocalDate today) {
        if (!facts.initiative().status().open()) {
            return List.of();
        }
        AlertFinder finder = new AlertFinder(facts, today);
        finder.checkMilestone(facts.initiative());
        Optional.ofNullable(facts.next()).ifPresent(finder::checkForecast);
        if (facts.initiative().status() != InitiativeStatus.ON_HOLD) {
            facts.votes().forEach(finder::checkVote);
        }
        facts.actions().forEach(it -> ofAction(it, facts.url(it), today).ifPresent(finder.alerts::add));
        RescheduledItem.find(facts).forEach(it -> it.alert(today).ifPresent(finder.alerts::add));
        facts.indicators().forEach(finder::checkIndicator);
        facts.funding().overdue().forEach(finder::checkPledge);
        Optional.ofNullable(facts.funding().gap())
                .ifPresentOrElse(
                        finder::checkYearGap, () -> facts.funding().totals().forEach(finder::checkGap));
        facts.projects().forEach(it -> finder.alerts.addAll(ofProject(it, facts.tasks(), today)));
        facts.tasks().forEach(finder::checkTask);
        return List.copyOf(finder.alerts);
    }

    private void checkMilestone(Initiative initiative) {
        Phase phase = initiative.phase();
        if (initiative.status() == InitiativeStatus.ON_HOLD) {
            add(Signal.INITIATIVE_ON_HOLD, 0, AlertVisibility.INITIATIVE, home);
        } else if (phase != null && !initiative.milestone(phase).status().approved()) {
            LocalDate planned = initiative.milestone(phase).planned();
            addIfPast(
                    Signal.MILESTONE_OVERDUE,
                    planned,
                    AlertVisibility.INITIATIVE,
                    facts.milestonesUrl(),
                    phase.milestone(),
                    phase);
        }
    }

    private void checkForecast(MilestoneForecast next) {
        DayRange forecast = next.forecast();
        if (forecast != null && next.daysLate() > 0) {
            add(
                    Signal.MILESTONE_EXPECTED_LATE,
                    (int) next.daysLate(),
                    AlertVisibility.INITIATIVE,
                    facts.url() + "#forecast",
                    next.milestone().phase(),
                    forecast.earliest(),
                    next.milestone().planned());
        }
    }

    private void checkVote(Vote vote) {
        StalledVote matter = vote.matter();
        String url = "/rounds/" + matter.round();
        if (matter.lapses() > 0) {
            alerts.add(Alert.overdue(
                    Signal.VOTE_LAPSED, vote.day(), today, AlertVisibility.COUNCIL, url, matter, matter.lapses()));
        } else {
            addIfPast(Signal.STEP_OVERDUE, vote.day(), AlertVisibility.COUNCIL, url, matter);
        }
    }

    /** Every overdue task counts, unless the alert about its project, milestone or indicator covers it. */
    private void checkTask(OverdueTask task) {
        Signal signal = task.signal();
        switch (signal) {
            case ANNUAL_PLAN_OVERDUE, QUARTERLY_REPORT_OVERDUE, ANNUAL_REPORT_OVERDUE -> checkYearTask(task);
            case GATE_OVERDUE, PROJECT_TASK_OVERDUE -> {
                if (facts.projects().stream()
                        .noneMatch(it -> it.id().equals(task.row().project()))) {
                    addTask(Signal.TASK_OVERDUE, task);
                }
            }
            case MEASUREMENT_OVERDUE -> {
                if (alerts.stream().noneMatch(it -> it.signal() == signal)) {
                    addTask(Signal.TASK_OVERDUE, task);
                }
            }
            default -> {
                if (!followsMilestone(task)) {
                    addTask(signal, task);
                }
            }
        }
    }

    private boolean followsMilestone(OverdueTask task) {
        return task.inPhase()
                && alerts.stream()
                        .anyMatch(it -> it.signal() == Signal.MILESTONE_OVERDUE
                                && it.arguments().contains(task.due()));
    }

    /** Links to the list of next steps, because only those who may do a task can open it. */
    private void addTask(Signal signal, OverdueTask task) {
        addIfPast(signal, task.due(), AlertVisibility.TEAM, home + "#next-title", task.row());
    }

    private void checkYearTask(OverdueTask task) {
        if (facts.year() != null) {
            OperatingYear operatingYear = facts.year().year();
            addIfPast(
                    task.signal(),
                    task.due(),
                    AlertVisibility.YEAR,
                    facts.yearUrl(),
                    String.valueOf(operatingYear.number()),
                    operatingYear.nextPeriod().number(),
                    operatingYear.periods());
        }
    }

    static Optional<Alert> ofAction(YearAction action, String url, LocalDate today) {
        if (action.late(today)) {
            return Optional.of(Alert.overdue(
                    Signal.ACTION_OVERDUE, action.end(), today, AlertVisibility.YEAR, url, action.name()));
        }
        return action.ahead() && action.start().isBefore(today)
                ? Optional.of(Alert.overdue(
                        Signal.ACTION_NOT_STARTED, action.start(), today, AlertVisibility.YEAR, url, action.name()))
                : Optional.empty();
    }

    private void checkIndicator(RatedIndicator read) {
        String url = "/indicators/" + read.indicator().id();
        String name = read.indicator().name();
        if (read.reading() == Reading.OFF_COURSE) {
            add(Signal.INDICATOR_OFF_TARGET, 0, AlertVisibility.INITIATIVE, url, name, read);
        } else if (read.reading() == Reading.BEHIND) {
            add(Signal.INDICATOR_BEHIND, 0, AlertVisibility.INITIATIVE, url, name, read);
        }
        if (facts.initiative().status() == InitiativeStatus.OPERATING) {
            addIfPast(Signal.MEASUREMENT_OVERDUE, read.due(), AlertVisibility.INITIATIVE, url, name);
        }
    }

    private void checkPledge(Contribution pledge) {
        addIfPast(
                Signal.PLEDGE_OVERDUE,
                pledge.due(),
                AlertVisibility.TEAM,
                "/contributions/" + pledge.id(),
                pledge.contributor(),
                pledge.outstanding(),
                pledge.currency());
    }

    private void checkYearGap(YearGap gap) {
        if (gap.amount().signum() > 0) {
            add(
                    Signal.FUNDING_GAP,
                    gap.percent(),
                    AlertVisibility.INITIATIVE,
                    home + "/funding",
                    gap.amount(),
                    gap.currency(),
                    gap.percent(),
                    1,
                    String.valueOf(gap.year()));
        }
    }

    /** Without a budget for the current year, the need of all years is compared with the pledges. */
    private void checkGap(CurrencyTotals totals) {
        FundingCoverage fundingCoverage = totals.coverage();
        if (fundingCoverage != null && fundingCoverage.missing().signum() > 0) {
            int percent = 100 - fundingCoverage.promisedPercent();
            add(
                    Signal.FUNDING_GAP,
                    percent,
                    AlertVisibility.INITIATIVE,
                    home + "/funding",
                    fundingCoverage.missing(),
                    fundingCoverage.currency(),
                    percent,
                    0);
        }
    }

    /** @param tasks may include those of other projects */
    static List<Alert> ofProject(RunningProject project, List<OverdueTask> tasks, LocalDate today) {
        String url = "/projects/" + project.id();
        List<Alert> found = new ArrayList<>();
        if (project.held() || project.stopped()) {
            // A hold is a decision and a lapsed condition is a failure, so the table can rate them differently.
            int extent = project.stopped() ? 1 : 0;
            found.add(new Alert(
                    Signal.FUNDS_FROZEN,
                    extent,
                    AlertVisibility.ofProject(project.id()),
                    url,
                    List.of(project.name())));
        }
        if (project.held()) {
            return found;
        }
        LocalDate deliverable = project.deliverableDue();
        if (deliverable != null && deliverable.isBefore(today)) {
            found.add(Alert.overdue(
                    Signal.DELIVERABLE_OVERDUE, deliverable, today, AlertVisibility.TEAM, url, project.name()));
        }
        for (OverdueTask task : tasks) {
            // during execution, tasks take their due date from the deliverable that was reported above
            if (project.id().equals(task.row().project()) && !task.due().equals(deliverable)) {
                found.add(Alert.overdue(task.signal(), task.due(), today, AlertVisibility.TEAM, url, project.name()));
            }
        }
        return found;
    }

    private void add(Signal signal, int extent, AlertVisibility rule, String url, Object... arguments) {
        alerts.add(new Alert(signal, extent, rule, url, List.of(arguments)));
    }

    private void addIfPast(
            Signal signal, @Nullable LocalDate due, AlertVisibility rule, String url, Object... arguments) {
        if (due != null && due.isBefore(today)) {
            alerts.add(Alert.overdue(signal, due, today, rule, url, arguments));
        }
    }
}
