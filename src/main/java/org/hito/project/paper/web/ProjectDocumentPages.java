package org.hito.project.paper.web;

import java.util.List;
import org.hito.platform.Ids;
import org.hito.platform.PageLimit;
import org.hito.platform.PageOf;
import org.hito.platform.web.ListExport;
import org.hito.project.paper.ProjectPaper;
import org.hito.project.paper.ReadPapers;
import org.hito.project.paper.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** What there is to read about a project. */
@Controller
class ProjectDocumentPages {

    private final ProjectAccess access;
    private final ReadProject read;
    private final ReadPapers papers;

    ProjectDocumentPages(ProjectAccess access, ReadProject read, ReadPapers papers) {
        this.access = access;
        this.read = read;
        this.papers = papers;
    }

    @GetMapping("/projects/{id}/documents")
    String list(@PathVariable String id, @RequestParam(required = false) @Nullable String after, Model model) {
        Project project = access.visible(Ids.of(id, "problem.project-not-found"));
        model.addAttribute("project", read.view(project));
        model.addAttribute("seesWork", access.seesWork(project));
        List<ProjectPaper> all = papers.of(project.id());
        model.addAttribute("page", PageOf.of(all, after, PageLimit.DEFAULT, ProjectPaper::id));
        ListExport.offer(model, "documents", all)
                .column("name", it -> it.name())
                .column("purpose", it -> it.use())
                .column("person", it -> it.by())
                .column("date", it -> it.at());
        return "project/documents";
    }
}
