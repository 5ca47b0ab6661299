package org.hito.dashboard.status;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.operation.year.YearModel;
import org.hito.platform.community.CommunityCalendar;
import org.hito.project.register.ProjectModels;
import org.hito.workflow.task.TaskRow;

/** An open task whose due date has passed. */
record OverdueTask(TaskRow row, LocalDate due) {

    private static final Map<String, Signal> YEAR_TASKS = Map.of(
            "UserTask_PlanYear", Signal.ANNUAL_PLAN_OVERDUE,
            "UserTask_ReportQuarter", Signal.QUARTERLY_REPORT_OVERDUE,
            "UserTask_ReviewFactors", Signal.ANNUAL_REPORT_OVERDUE,
            "UserTask_EvaluateYear", Signal.ANNUAL_REPORT_OVERDUE,
            "UserTask_ReportYear", Signal.ANNUAL_REPORT_OVERDUE);

    /** Like the phases, these processes hold up the whole initiative. */
    private static final Set<String> MAIN_PROCESSES = Set.of("initiative-lifecycle", "council-approval", YearModel.ID);

    /** Tasks on hold are never overdue. */
    static List<OverdueTask> among(List<TaskRow> open, CommunityCalendar calendar) {
        return open.stream()
                .filter(it -> !it.held())
                .flatMap(it -> Stream.ofNullable(it.due()).map(due -> new OverdueTask(it, calendar.dayOf(due))))
                .filter(it -> it.due.isBefore(calendar.today()))
                .toList();
    }

    Signal signal() {
        if (row.project() != null) {
            return ProjectModels.DECISIONS.contains(row.element()) ? Signal.GATE_OVERDUE : Signal.PROJECT_TASK_OVERDUE;
        }
        if (row.process().equals("indicator-measurement")) {
            return Signal.MEASUREMENT_OVERDUE;
        }
        return inPhase() || MAIN_PROCESSES.contains(row.process())
                ? YEAR_TASKS.getOrDefault(row.element(), Signal.STEP_OVERDUE)
                : Signal.TASK_OVERDUE;
    }

    boolean inPhase() {
        return row.process().startsWith("phase-");
    }
}
