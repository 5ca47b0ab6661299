package org.hito.project.document.web;

import org.hito.platform.Ids;
import org.hito.platform.list.Column;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.project.document.ListProjectDocuments;
import org.hito.project.document.ProjectDocument;
import org.hito.project.document.ReadProject;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The page that lists a project's documents. */
@Controller
class ProjectDocumentPages {

    private final ProjectAccess access;
    private final ReadProject read;
    private final ListProjectDocuments listDocuments;
    private final Lists lists;

    ProjectDocumentPages(ProjectAccess access, ReadProject read, ListProjectDocuments listDocuments, Lists lists) {
        this.access = access;
        this.read = read;
        this.listDocuments = listDocuments;
        this.lists = lists;
    }

    @GetMapping("/projects/{id}/documents")
    String list(@PathVariable String id, Model model) {
        Project project = access.visible(Ids.of(id, "problem.project-not-found"));
        model.addAttribute("project", read.view(project));
        model.addAttribute("seesWork", access.seesWork(project));
        RecordList<ProjectDocument> list = lists.of("documents", listDocuments.of(project.id()));
        list.text("name", ProjectDocument::name)
                .searched()
                .link(ProjectDocument::href)
                .drawnBy("project/documents :: file");
        list.text("purpose", ProjectDocument::use).searched();
        Column<ProjectDocument> person =
                list.text("person", ProjectDocument::by).searched();
        person.below(list.time("date", ProjectDocument::at));
        list.number("size", ProjectDocument::kilobytes)
                .heading("project.document.size")
                .drawnBy("project/documents :: size")
                .pageOnly();
        list.text("hash", ProjectDocument::sha256)
                .heading("project.document.hash")
                .drawnBy("project/documents :: hash")
                .unsorted()
                .pageOnly();
        list.empty("file-description", "project.documents.none", "project.documents.none.text")
                .addTo(model);
        return "project/documents";
    }
}
