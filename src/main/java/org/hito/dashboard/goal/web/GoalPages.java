package org.hito.dashboard.goal.web;

import java.util.List;
import java.util.UUID;
import org.hito.annulment.Annulments;
import org.hito.command.Commands;
import org.hito.command.None;
import org.hito.dashboard.goal.GoalProgress;
import org.hito.dashboard.goal.GoalReport;
import org.hito.initiative.TeamAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.operation.goal.AddGoal;
import org.hito.operation.goal.Goal;
import org.hito.operation.goal.Goals;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows regional goals and their progress. */
@Controller
class GoalPages {

    /** A page covers this many initiatives, so that it stays fast with any number of them. */
    private static final int INITIATIVES = 25;

    private final Goals goals;
    private final GoalReport report;
    private final InitiativeFrames frames;
    private final TeamAccess team;
    private final Commands commands;
    private final Annulments annulments;

    GoalPages(
            Goals goals,
            GoalReport report,
            InitiativeFrames frames,
            TeamAccess team,
            Commands commands,
            Annulments annulments) {
        this.goals = goals;
        this.report = report;
        this.frames = frames;
        this.team = team;
        this.commands = commands;
        this.annulments = annulments;
    }

    @GetMapping("/goals")
    String all(@RequestParam(required = false) @Nullable String after, Model model) {
        addProgress(report.page(after, INITIATIVES), after, model);
        model.addAttribute("retired", goals.all().stream().filter(Goal::retired).toList());
        model.addAttribute(
                "annulled",
                annulments.page(null, "goal", null, PageLimit.DEFAULT).items());
        model.addAttribute("mayAdd", commands.permits(AddGoal.class, None.NONE));
        return "dashboard/goal/list";
    }

    @GetMapping("/goals/{id}")
    String one(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        Goal goal = goals.get(id);
        addProgress(report.page(goal, after, INITIATIVES), after, model);
        model.addAttribute("goal", goal);
        model.addAttribute("may", commands.may(goal));
        return "dashboard/goal/goal";
    }

    @GetMapping("/initiatives/{id}/goals")
    String ofInitiative(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("progress", report.of(List.of(initiative)));
        model.addAttribute("mayLink", team.permission(initiative).isGranted());
        return "dashboard/goal/of-initiative";
    }

    private static void addProgress(PageOf<GoalProgress> page, @Nullable String after, Model model) {
        model.addAttribute("progress", page.items());
        model.addAttribute("next", page.next());
        model.addAttribute("partial", after != null || page.next() != null);
        model.addAttribute("pageSize", INITIATIVES);
    }
}
