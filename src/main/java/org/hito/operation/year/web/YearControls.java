package org.hito.operation.year.web;

import java.util.List;
import org.hito.command.Commands;
import org.hito.council.round.RoundList;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.operation.plan.YearActions;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearStatus;
import org.hito.operation.year.action.PlannedAction;
import org.hito.operation.year.amendment.AddAction;
import org.hito.operation.year.amendment.DropAction;
import org.hito.operation.year.document.YearDocument;
import org.hito.operation.year.planning.DiscardPlanning;
import org.hito.operation.year.planning.PlanNextYear;
import org.hito.operation.year.submission.AmendPlan;
import org.hito.platform.sql.PageLimit;
import org.hito.results.design.DesignEvaluation;
import org.hito.workflow.task.MyTasks;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Tells the page of an operating year which marks and commands it offers to the current user. */
@Component
class YearControls {

    private final OperatingYearRepository years;
    private final YearActions actions;
    private final Initiatives initiatives;
    private final Commands commands;
    private final TeamAccess team;
    private final MyTasks tasks;
    private final RoundList rounds;

    YearControls(
            OperatingYearRepository years,
            YearActions actions,
            Initiatives initiatives,
            Commands commands,
            TeamAccess team,
            MyTasks tasks,
            RoundList rounds) {
        this.years = years;
        this.actions = actions;
        this.initiatives = initiatives;
        this.commands = commands;
        this.team = team;
        this.tasks = tasks;
        this.rounds = rounds;
    }

    /** Where a year in planning goes on: the user's own tasks, and the open vote if the user may see it. */
    void addPlanningTo(Model model, OperatingYear year, List<YearDocument> documents) {
        if (year.status() != YearStatus.PLANNING) {
            return;
        }
        model.addAttribute(
                "planningTasks",
                tasks.page(year.initiative(), MyTasks.Scope.BOTH, null, PageLimit.MAX).items().stream()
                        .filter(it -> String.valueOf(year.number()).equals(it.subject()))
                        .toList());
        model.addAttribute(
                "planningVotes",
                rounds.openIn(List.of(year.initiative())).stream()
                        .filter(round ->
                                documents.stream().anyMatch(it -> round.item().equals(it.item())))
                        .toList());
    }

    void addTo(Model model, OperatingYear year) {
        Initiative initiative = initiatives.get(year.initiative());
        boolean ahead = years.isAhead(year);
        boolean approved = year.status() == YearStatus.APPROVED;
        model.addAttribute("ahead", ahead);
        model.addAttribute("working", approved);
        model.addAttribute("rated", !ahead && (approved || year.status() == YearStatus.REPORTED));
        model.addAttribute(
                "tells",
                actions.of(year.id()).stream()
                        .limit(1)
                        .anyMatch(it -> commands.permits(DropAction.class, new PlannedAction(year, it))));
        model.addAttribute("mayAddAction", approved && commands.permits(AddAction.class, initiative));
        model.addAttribute(
                "unassignedPath",
                team.readsConfidential(initiative)
                        ? "/initiatives/" + initiative.id() + "/movements?unassigned=true&funds=OPERATIONS&year="
                                + year.number()
                        : null);
        model.addAttribute("mayAmend", commands.permits(AmendPlan.class, year));
        model.addAttribute("mayPlanAhead", year.open() && commands.permits(PlanNextYear.class, initiative));
        model.addAttribute("mayDiscard", ahead && commands.permits(DiscardPlanning.class, year));
        model.addAttribute("designs", year.open() && commands.permits(DesignEvaluation.class, initiative));
    }
}
