package org.hito.dashboard.report;

import static org.hito.dashboard.report.ReportRows.row;
import static org.hito.dashboard.report.ReportRows.rows;

import java.util.List;
import org.hito.dashboard.goal.GoalProgress;
import org.springframework.stereotype.Component;

/** Builds the rows of the management report's two tables on regional goals, for the PDF and the workbook. */
@Component
class GoalRows {

    static final List<String> PROGRESS = List.of(
            "goal.name",
            "status",
            "goal.actions",
            "goal.actions.achieved",
            "goal.projects",
            "goal.projects.achieved",
            "goal.indicators",
            "goal.indicators.achieved");
    static final List<String> WORK = List.of("goal.record", "goal.kind", "initiative", "goal.state", "status");

    private final ReportText text;

    GoalRows(ReportText text) {
        this.text = text;
    }

    String label(GoalProgress progress) {
        return progress.goal() == null
                ? text.get("goal.unlinked")
                : progress.goal().label();
    }

    List<List<Object>> progress(List<GoalProgress> goals) {
        return rows(
                goals,
                it -> row(
                        label(it),
                        it.goal() != null && it.work().isEmpty() ? text.get("goal.no-work") : it.level(),
                        it.actions().total(),
                        it.actions().achieved(),
                        it.projects().total(),
                        it.projects().achieved(),
                        it.indicators().total(),
                        it.indicators().achieved()));
    }

    List<List<Object>> work(GoalProgress progress) {
        return rows(
                progress.work(),
                it -> row(it.title(), text.get("WorkKind." + it.kind()), it.initiativeName(), it.state(), it.level()));
    }
}
