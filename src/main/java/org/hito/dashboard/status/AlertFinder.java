package org.hito.dashboard.status;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.hito.dashboard.status.StatusFacts.OverdueTask;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.totals.Coverage;
import org.hito.finance.totals.CurrencyTotals;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.Year;
import org.hito.project.register.ProjectModels;
import org.hito.project.register.RunningProject;
import org.hito.results.reading.ReadIndicator;
import org.hito.results.reading.Reading;
import org.jspecify.annotations.Nullable;

/** Finds the problems in the records of one initiative. {@link Thresholds} decides how serious they are. */
final class AlertFinder {

    private static final Map<String, Signal> YEAR_TASKS = Map.of(
            "UserTask_PlanYear", Signal.ANNUAL_PLAN_OVERDUE,
            "UserTask_ReportQuarter", Signal.QUARTERLY_REPORT_OVERDUE,
            "UserTask_ReviewFactors", Signal.ANNUAL_REPORT_OVERDUE,
            "UserTask_EvaluateYear", Signal.ANNUAL_REPORT_OVERDUE,
            "UserTask_ReportYear", Signal.ANNUAL_REPORT_OVERDUE);

    private final StatusFacts facts;
    private final LocalDate today;
    private final String home;
    private final List<Alert> alerts = new ArrayList<>();

    private AlertFinder(StatusFacts facts, LocalDate today) {
        this.facts = facts;
        this.today = today;
        this.home = "/initiatives/" + facts.initiative().id();
    }

    /** A closed initiative has no alerts. */
    static List<Alert> find(StatusFacts facts, LocalDate today) {
        if (!facts.initiative().status().open()) {
            return List.of();
        }
        AlertFinder finder = new AlertFinder(facts, today);
        finder.checkMilestone(facts.initiative());
        if (facts.year() != null) {
            finder.checkYear(facts.year().year());
        }
        facts.indicators().forEach(finder::checkIndicator);
        facts.funding().overdue().forEach(finder::checkPledge);
        facts.funding().totals().forEach(finder::checkGap);
        facts.projects().forEach(finder::checkProject);
        return List.copyOf(finder.alerts);
    }

    private void checkMilestone(Initiative initiative) {
        Phase phase = initiative.phase();
        if (initiative.status() == InitiativeStatus.ON_HOLD) {
            add(Signal.INITIATIVE_ON_HOLD, 0, ReadRule.INITIATIVE, home);
        } else if (phase != null && !initiative.milestone(phase).status().approved()) {
            LocalDate planned = initiative.milestone(phase).planned();
            addIfPast(Signal.MILESTONE_OVERDUE, planned, ReadRule.INITIATIVE, home + "#plan-title", phase.milestone());
        }
    }

    private void checkYear(Year year) {
        String number = String.valueOf(year.number());
        String url = home + "/years/" + number;
        for (OverdueTask task : facts.tasks()) {
            Signal signal = YEAR_TASKS.get(task.element());
            if (signal != null) {
                addIfPast(
                        signal,
                        task.due(),
                        ReadRule.YEAR,
                        url,
                        number,
                        year.nextPeriod().number(),
                        year.periods());
            }
        }
        for (YearAction action : facts.actions()) {
            String page = url + "#action-" + action.id();
            if (action.late(today)) {
                addIfPast(Signal.ACTION_OVERDUE, action.end(), ReadRule.YEAR, page, action.name());
            } else if (action.ahead()) {
                addIfPast(Signal.ACTION_NOT_STARTED, action.start(), ReadRule.YEAR, page, action.name());
            }
        }
    }

    private void checkIndicator(ReadIndicator read) {
        String url = "/indicators/" + read.indicator().id();
        String name = read.indicator().name();
        if (read.reading() == Reading.OFF_COURSE) {
            add(Signal.INDICATOR_OFF_TARGET, 0, ReadRule.INITIATIVE, url, name);
        } else if (read.reading() == Reading.BEHIND) {
            add(Signal.INDICATOR_BEHIND, 0, ReadRule.INITIATIVE, url, name);
        }
        if (facts.initiative().status() == InitiativeStatus.OPERATING) {
            addIfPast(Signal.MEASUREMENT_OVERDUE, read.due(), ReadRule.INITIATIVE, url, name);
        }
    }

    private void checkPledge(Contribution pledge) {
        addIfPast(
                Signal.PLEDGE_OVERDUE,
                pledge.due(),
                ReadRule.TEAM,
                "/contributions/" + pledge.id(),
                pledge.contributor(),
                pledge.outstanding(),
                pledge.currency());
    }

    private void checkGap(CurrencyTotals totals) {
        Coverage coverage = totals.coverage();
        if (coverage != null && coverage.missing().signum() > 0) {
            int percent = 100 - coverage.promisedPercent();
            add(
                    Signal.FUNDING_GAP,
                    percent,
                    ReadRule.INITIATIVE,
                    home + "/funding",
                    coverage.missing(),
                    coverage.currency(),
                    percent);
        }
    }

    private void checkProject(RunningProject project) {
        String url = "/projects/" + project.id();
        if (project.held() || project.stopped()) {
            add(Signal.FUNDS_FROZEN, 0, ReadRule.ofProject(project.id()), url, project.name());
        }
        if (project.held()) {
            return;
        }
        addIfPast(Signal.DELIVERABLE_OVERDUE, project.deliverableDue(), ReadRule.TEAM, url, project.name());
        for (OverdueTask task : facts.tasks()) {
            // during execution, tasks take their due date from the deliverable that was reported above
            if (project.id().equals(task.project()) && !task.due().equals(project.deliverableDue())) {
                boolean gate = ProjectModels.DECISIONS.contains(task.element());
                addIfPast(
                        gate ? Signal.GATE_OVERDUE : Signal.PROJECT_TASK_OVERDUE,
                        task.due(),
                        ReadRule.TEAM,
                        url,
                        project.name());
            }
        }
    }

    private void add(Signal signal, int extent, ReadRule rule, String url, Object... arguments) {
        alerts.add(new Alert(signal, extent, rule, url, List.of(arguments)));
    }

    private void addIfPast(Signal signal, @Nullable LocalDate due, ReadRule rule, String url, Object... arguments) {
        if (due != null && due.isBefore(today)) {
            alerts.add(Alert.overdue(signal, due, today, rule, url, arguments));
        }
    }
}
