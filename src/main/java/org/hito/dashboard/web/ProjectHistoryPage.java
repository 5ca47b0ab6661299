package org.hito.dashboard.web;

import java.util.Set;
import org.hito.history.InitiativeHistory;
import org.hito.history.ProjectHistory;
import org.hito.history.web.HistoryLineGrouper;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The history of a project. */
@Controller
class ProjectHistoryPage {

    private final ReadProject read;
    private final ProjectAccess access;
    private final ProjectHistory history;
    private final HistoryLineGrouper historyLineGrouper;

    ProjectHistoryPage(
            ReadProject read, ProjectAccess access, ProjectHistory history, HistoryLineGrouper historyLineGrouper) {
        this.read = read;
        this.access = access;
        this.history = history;
        this.historyLineGrouper = historyLineGrouper;
    }

    @GetMapping("/projects/{id}/history")
    String history(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean routine,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        Project project = access.visible(Ids.of(id, "problem.project-not-found"));
        model.addAttribute("project", read.view(project));
        model.addAttribute("seesWork", access.seesWork(project));
        var page = history.page(
                project.id(), routine ? Set.of() : InitiativeHistory.ROUTINE, true, after, PageLimit.DEFAULT);
        model.addAttribute("routine", routine);
        String path = "/initiatives/" + project.initiative() + "/history/";
        model.addAttribute("lines", historyLineGrouper.lines(page.items(), it -> path + it.seq()));
        model.addAttribute("next", page.next());
        return "dashboard/project-history";
    }
}
