package org.hito.project.document.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.document.ListProjectDocuments;
import org.hito.project.document.ProjectDocument;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists a project's documents. */
@RestController
class ProjectDocumentApi {

    private final ListProjectDocuments listDocuments;

    ProjectDocumentApi(ListProjectDocuments listDocuments) {
        this.listDocuments = listDocuments;
    }

    @GetMapping("/api/projects/{id}/documents")
    @Operation(summary = "List the documents of a project")
    PageOf<ProjectDocument> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(
                listDocuments.of(Ids.of(id, "problem.project-not-found")),
                after,
                PageLimit.of(limit),
                ProjectDocument::id);
    }
}
