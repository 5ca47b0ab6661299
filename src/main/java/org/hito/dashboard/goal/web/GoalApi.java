package org.hito.dashboard.goal.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.List;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.dashboard.goal.GoalReport;
import org.hito.initiative.InitiativeAccess;
import org.hito.operation.goal.Goal;
import org.hito.operation.goal.GoalLinks;
import org.hito.operation.goal.GoalSubjects;
import org.hito.operation.goal.Goals;
import org.hito.operation.goal.LinkGoals.LinkedGoals;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads regional goals and their progress. */
@RestController
class GoalApi {

    private static final String PAGING =
            "`limit` and `after` page through initiatives. The counts cover one page, so add the pages up.";

    private final Goals goals;
    private final GoalSubjects subjects;
    private final GoalLinks links;
    private final GoalReport report;
    private final InitiativeAccess access;

    GoalApi(Goals goals, GoalSubjects subjects, GoalLinks links, GoalReport report, InitiativeAccess access) {
        this.goals = goals;
        this.subjects = subjects;
        this.links = links;
        this.report = report;
        this.access = access;
    }

    @GetMapping("/api/goals")
    @Operation(summary = "List the regional goals by code, with retired goals last")
    PageOf<Goal> all(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(goals.all(), after, PageLimit.of(limit), Goal::id);
    }

    @GetMapping("/api/goals/{id}")
    @Operation(summary = "Get a regional goal")
    Goal one(@PathVariable String id) {
        return goals.get(id);
    }

    @GetMapping("/api/goals/progress")
    @Operation(summary = "Report progress by regional goal, and the work without a goal", description = PAGING)
    PageOf<GoalProgress> progress(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return report.page(after, PageLimit.of(limit));
    }

    @GetMapping("/api/goals/{id}/progress")
    @Operation(summary = "Report the progress of one regional goal", description = PAGING)
    PageOf<GoalProgress> progressOfGoal(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return report.page(goals.get(id), after, PageLimit.of(limit));
    }

    @GetMapping("/api/initiatives/{id}/goals")
    @Operation(summary = "Report the progress of an initiative by regional goal")
    PageOf<GoalProgress> progressOfInitiative(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        List<GoalProgress> rows =
                report.of(List.of(access.visible(Ids.ofInitiative(id)).id()));
        return PageOf.of(
                rows,
                after,
                PageLimit.of(limit),
                it -> it.goal() == null ? "none" : it.goal().id());
    }

    @GetMapping("/api/goal-links/{id}")
    @Operation(summary = "Get the regional goals of the plan action, project or indicator with this id")
    LinkedGoals linked(@PathVariable String id) {
        return new LinkedGoals(links.of(subjects.get(id).id()));
    }
}
