package org.hito.project.decision.web;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.platform.Ids;
import org.hito.platform.download.ListExport;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.project.assessment.GateFacts;
import org.hito.project.decision.GateBriefs;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.decision.GateRegister;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectList;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The list of gate decisions across projects, and the page of one decision. */
@Controller
class GateDecisionPages {

    private static final String LIST = "/gate-decisions";

    private final GateRegister register;
    private final GateBriefs briefs;
    private final ProjectAccess access;
    private final ProjectList projects;
    private final ReadProject read;
    private final Lists lists;

    GateDecisionPages(
            GateRegister register,
            GateBriefs briefs,
            ProjectAccess access,
            ProjectList projects,
            ReadProject read,
            Lists lists) {
        this.register = register;
        this.briefs = briefs;
        this.access = access;
        this.projects = projects;
        this.read = read;
        this.lists = lists;
    }

    @GetMapping(LIST)
    String list(
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) @Nullable String called,
            Model model) {
        InitiativeChoice choice = projects.initiativeChoices(initiative, called);
        Optional<String> chosen = choice.urlOfSingleMatch(LIST);
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        RecordList<GateDecisionView> list =
                lists.of("gate-decisions", register.source(new GateRegister.Filter(initiative, null)));
        columns(list);
        factColumns(list);
        choice.addTo(list);
        list.empty("flag-3", "gate.list.empty.title", "gate.list.empty.text").addTo(model);
        return "project/gate-decisions";
    }

    private static void columns(RecordList<GateDecisionView> list) {
        list.time("date", GateDecisionView::at).sql("at").filter().drawnBy("project/gate-decisions :: date");
        Column<GateDecisionView> project = list.text("project", GateDecisionView::projectName)
                .title()
                .sql("name")
                .searched()
                .link(GateDecisionView::page);
        list.text("reference", GateDecisionView::reference)
                .sql("reference")
                .searched()
                .exportOnly();
        list.text("initiative", GateDecisionView::initiativeName)
                .sql("initiative_name")
                .below(project);
        list.number("number", GateDecisionView::number).exportOnly();
        list.label("gate", Gate.class, GateDecisionView::gate).sql("gate").filter();
        list.label("outcome", GateOutcome.class, GateDecisionView::decision)
                .sql("outcome")
                .filter()
                .drawnBy("project/gate-decisions :: outcome");
        list.text("decided-by", it -> it.by() == null ? ListExport.text("project.by-council") : it.by())
                .sql("decider")
                .searched()
                .link(it -> it.round() == null ? null : "/rounds/" + it.round());
        list.number("released", GateDecisionView::released).sql("released").total();
        list.number("gate-score", GateDecisionView::score).sql(GateRegister.SCORE);
        list.number("warnings", it -> it.warnings().size())
                .sql("warning_count")
                .drawnBy("project/gate-decisions :: warnings");
        list.flag("warned", it -> !it.warnings().isEmpty())
                .sql("warning_count > 0")
                .filter()
                .exportOnly();
        list.text(
                        "warning",
                        it -> it.warnings().stream()
                                .map(GateDecisionView.Warning::text)
                                .collect(Collectors.joining(" ")))
                .exportOnly();
        list.text("reasons", GateDecisionView::grounds).exportOnly();
    }

    private static void factColumns(RecordList<GateDecisionView> list) {
        fact(list, "budget", GateFacts::budget);
        fact(list, "pledged-cop", GateFacts::pledged);
        fact(list, "received-cop", GateFacts::received);
        fact(list, "spent-cop", GateFacts::spent);
    }

    private static void fact(RecordList<GateDecisionView> list, String column, Function<GateFacts, BigDecimal> amount) {
        list.number(column, it -> Optional.ofNullable(it.facts()).map(amount).orElse(null))
                .exportOnly();
    }

    @GetMapping("/projects/{id}/gates/{number}")
    String decision(@PathVariable String id, @PathVariable String number, Model model) {
        Project project = access.atWork(Ids.of(id, "problem.project-not-found"));
        model.addAttribute("gate", briefs.decided(project, number));
        model.addAttribute("project", read.view(project));
        return "project/gate-decision";
    }
}
