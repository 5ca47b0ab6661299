package org.hito.project.register.web;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.InitiativeChoice;
import org.hito.initiative.InitiativeFrames;
import org.hito.initiative.Initiatives;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.ListExport;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.ProjectBoard;
import org.hito.project.register.ProjectFilter;
import org.hito.project.register.ProjectKind;
import org.hito.project.register.ProjectList;
import org.hito.project.register.ProjectStatus;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The project board pages, for the community and for one initiative. Filtering by one stage shows a list instead. */
@Controller
class ProjectPages {

    private static final int GROUPS = 20;

    private final ProjectBoard board;
    private final ProjectList list;
    private final ProjectAccess access;
    private final InitiativeFrames frames;
    private final Initiatives initiatives;

    ProjectPages(
            ProjectBoard board,
            ProjectList list,
            ProjectAccess access,
            InitiativeFrames frames,
            Initiatives initiatives) {
        this.board = board;
        this.list = list;
        this.access = access;
        this.frames = frames;
        this.initiatives = initiatives;
    }

    @GetMapping("/projects")
    String all(
            ProjectQuery asked,
            @RequestParam(required = false) @Nullable String called,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable String groupsAfter,
            Model model) {
        InitiativeChoice homes = list.initiativeChoices(
                asked.filter().map(ProjectFilter::initiative).orElse(null), called);
        Optional<String> chosen = homes.urlOfSingleMatch("/projects");
        if (chosen.isPresent()) {
            return "redirect:" + chosen.get();
        }
        show(asked, after, model);
        model.addAttribute("homes", homes);
        model.addAttribute("myGroups", access.myGroups(groupsAfter, GROUPS));
        return "project/projects";
    }

    @GetMapping("/initiatives/{id}/projects")
    String ofInitiative(
            @PathVariable String id,
            ProjectQuery asked,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        UUID initiative = Ids.ofInitiative(id);
        model.addAttribute("shown", frames.of(initiative));
        model.addAttribute("onlyOwnGroups", access.seesOnlyOwnGroups(initiative));
        model.addAttribute(
                "mayPropose",
                access.permissionToPropose(initiatives.get(initiative)).isGranted());
        show(asked.of(id), after, model);
        return "project/of-initiative";
    }

    private void show(ProjectQuery query, @Nullable String after, Model model) {
        Optional<ProjectFilter> filter = query.filter();
        boolean oneStage = filter.map(ProjectFilter::stage).isPresent();
        ListExport.offer(model, "projects", next -> filter.map(it -> list.page(it, next, PageLimit.MAX))
                        .orElseGet(PageOf::empty))
                .column("reference", it -> it.reference())
                .column("name", it -> it.name())
                .column("initiative", it -> it.initiativeName())
                .column("kind", it -> it.kind())
                .column("stage", it -> it.stage())
                .column("status", it -> it.status())
                .column("budget", it -> it.budget().total())
                .column("released", it -> it.budget().released())
                .column("spent-cop", it -> it.budget().spent())
                .column("proposed", it -> it.proposedAt());
        model.addAttribute("asked", query);
        model.addAttribute("kinds", ProjectKind.values());
        model.addAttribute("statuses", ProjectStatus.values());
        model.addAttribute(
                "page", oneStage ? list.page(filter.orElseThrow(), after, PageLimit.DEFAULT) : PageOf.empty());
        model.addAttribute(
                "columns", oneStage ? List.of() : filter.map(board::of).orElse(List.of()));
    }
}
