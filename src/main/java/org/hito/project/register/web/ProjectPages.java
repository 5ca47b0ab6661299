package org.hito.project.register.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.list.InitiativeChoice;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.PageFilter;
import org.hito.platform.list.RecordList;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectBoard;
import org.hito.project.register.ProjectFilter;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectStage;
import org.hito.project.register.ProjectStatus;
import org.hito.project.register.ProjectSummary;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The projects of the community and of one initiative, as a table or a board. One stage is always a table. */
@Controller
class ProjectPages {

    private static final int GROUPS = 20;

    private final ProjectBoard board;
    private final ProjectList list;
    private final ProjectAccess access;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;
    private final Lists lists;
    private final ClosureOutcomes outcomes;

    ProjectPages(
            ProjectBoard board,
            ProjectList list,
            ProjectAccess access,
            InitiativeFrames frames,
            Initiatives initiatives,
            Lists lists,
            ClosureOutcomes outcomes) {
        this.board = board;
        this.list = list;
        this.access = access;
        this.frames = frames;
        this.initiatives = initiatives;
        this.lists = lists;
        this.outcomes = outcomes;
    }

    @GetMapping("/projects")
    String all(
            ProjectQuery asked,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(defaultValue = "") String view,
            @RequestParam(required = false) @Nullable String groupsAfter,
            Model model) {
        InitiativeChoice homes = list.initiativeChoices(
                asked.filter().map(ProjectFilter::initiative).orElse(null), called);
        Optional<String> chosen = homes.urlOfSingleMatch("/projects");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        show(asked, homes, view.equals("board"), model);
        model.addAttribute("myGroups", access.myGroups(groupsAfter, GROUPS));
        return "project/projects";
    }

    @GetMapping("/initiatives/{id}/projects")
    String ofInitiative(
            @PathVariable String id, ProjectQuery asked, @RequestParam(defaultValue = "") String view, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("onlyOwnGroups", access.seesOnlyOwnGroups(initiative));
        model.addAttribute(
                "mayPropose",
                access.permissionToPropose(initiatives.get(initiative)).isGranted());
        show(asked.of(id), null, !view.equals("table"), model);
        return "project/of-initiative";
    }

    /** @param homes null inside an initiative */
    private void show(ProjectQuery query, @Nullable InitiativeChoice homes, boolean asBoard, Model model) {
        Optional<ProjectFilter> filter = query.filter();
        RecordList<ProjectSummary> table = filter.map(
                        it -> lists.of("projects", list.source(it).with(this::preloadOutcomes)))
                .orElseGet(() -> lists.of("projects", List.of()));
        columns(table, homes != null);
        if (homes != null) {
            homes.addTo(table);
        }
        table.filter(PageFilter.select("kind", "project.kind", ProjectKind.values(), "ProjectKind"))
                .filter(PageFilter.select("status", "project.status", ProjectStatus.values(), "ProjectStatus"));
        model.addAttribute("asked", query);
        if (asBoard && filter.isPresent() && filter.get().stage() == null) {
            table.addFiltersTo(model);
            model.addAttribute("columns", board.of(filter.get()));
        } else {
            table.filter(PageFilter.select("stage", "project.stage", ProjectStage.values(), "ProjectStage"))
                    .empty("flag-3", "project.list.none", "project.list.none.text")
                    .addTo(model);
        }
    }

    private List<ProjectSummary> preloadOutcomes(List<ProjectSummary> projects) {
        outcomes.preload(projects.stream().map(ProjectSummary::initiative).toList());
        return projects;
    }

    private static void columns(RecordList<ProjectSummary> table, boolean acrossInitiatives) {
        Column<ProjectSummary> reference = table.text("reference", ProjectSummary::reference)
                .sql("reference")
                .searched();
        reference.below(table.text("name", ProjectSummary::name)
                .heading("project.name")
                .sql("name")
                .searched()
                .link(it -> "/projects/" + it.id()));
        Column<ProjectSummary> initiative =
                table.text("initiative", ProjectSummary::initiativeName).sql("initiative_name");
        if (!acrossInitiatives) {
            initiative.exportOnly();
        }
        table.label("kind", ProjectKind.class, ProjectSummary::kind).exportOnly();
        table.label("stage", ProjectStage.class, ProjectSummary::stage)
                .sql("stage")
                .note(it -> it.stage() == ProjectStage.CLOSED ? null : it.gate().name());
        table.label("status", ProjectStatus.class, ProjectSummary::status)
                .sql("status")
                .drawnBy("project/board :: statusCell");
        table.number("budget", it -> it.budget().total()).sql("total");
        table.number("released", it -> it.budget().released()).sql("released");
        table.number("spent-cop", it -> it.budget().spent()).exportOnly();
        table.time("proposed", ProjectSummary::proposedAt).exportOnly();
    }
}
