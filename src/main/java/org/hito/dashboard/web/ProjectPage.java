package org.hito.dashboard.web;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.hito.command.Commands;
import org.hito.council.decision.ProjectPriorities;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.finance.ledger.Spending;
import org.hito.finance.ledger.Spendings;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageOf;
import org.hito.project.decision.GateRegister;
import org.hito.project.document.GateProgress;
import org.hito.project.document.ProjectView;
import org.hito.project.document.ReadProject;
import org.hito.project.money.RecordSpending;
import org.hito.project.portfolio.Portfolio;
import org.hito.project.portfolio.ShareProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * A project's overview: its next stage review, next steps, money and decisions.
 */
@Controller
@RequestMapping("/projects/{id}")
class ProjectPage {

    private static final int SPENDINGS = 10;

    private final ReadProject read;
    private final ProjectAccess access;
    private final Spendings spendings;
    private final Documents documents;
    private final Commands commands;
    private final NextStepRows nextSteps;
    private final TeamAccess team;
    private final GateRegister gates;
    private final ProjectPriorities priorities;
    private final Portfolio portfolio;

    ProjectPage(
            ReadProject read,
            ProjectAccess access,
            Spendings spendings,
            Documents documents,
            Commands commands,
            NextStepRows nextSteps,
            TeamAccess team,
            GateRegister gates,
            ProjectPriorities priorities,
            Portfolio portfolio) {
        this.read = read;
        this.access = access;
        this.spendings = spendings;
        this.documents = documents;
        this.commands = commands;
        this.nextSteps = nextSteps;
        this.team = team;
        this.gates = gates;
        this.priorities = priorities;
        this.portfolio = portfolio;
    }

    @GetMapping
    String project(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        Project project = access.visible(Ids.of(id, "problem.project-not-found"));
        ProjectView view = read.view(project);
        model.addAttribute("project", view);
        model.addAttribute("seesWork", access.seesWork(project));
        model.addAttribute("way", GateProgress.of(view));
        model.addAttribute("gates", gates.of(project));
        model.addAttribute("priorities", priorities.of(project.id()));
        model.addAttribute(
                "steps", access.seesWork(project) ? nextSteps.ofProject(project.initiative(), project.id()) : null);
        PageOf<Spending> spent =
                access.seesExpenses(project) ? spendings.page(project.id(), after, SPENDINGS) : PageOf.empty();
        model.addAttribute("seesGroup", access.seesExpenses(project));
        model.addAttribute("spendings", spent);
        var foreign = read.foreignExpenses(project);
        model.addAttribute("foreignExpenses", foreign);
        model.addAttribute(
                "mayValue",
                !foreign.isEmpty()
                        && team.memberPermission(project.initiative()).isGranted());
        model.addAttribute("readsLedger", team.readsConfidential(project.initiative()));
        model.addAttribute("receipts", receipts(project, spent.items()));
        model.addAttribute("late", access.seesWork(project) ? read.addedLater(project) : null);
        model.addAttribute("maySpend", commands.permits(RecordSpending.class, project));
        model.addAttribute("listed", portfolio.of(project));
        model.addAttribute("mayShare", commands.permits(ShareProject.class, project));
        return "dashboard/project";
    }

    /** Returns the names of the expenses' evidence files, by id. */
    private Map<String, String> receipts(Project project, List<Spending> spent) {
        return documents
                .views(
                        project.initiative(),
                        spent.stream().flatMap(it -> it.evidence().stream()).toList())
                .stream()
                .collect(Collectors.toMap(it -> it.id().toString(), DocumentView::name));
    }
}
