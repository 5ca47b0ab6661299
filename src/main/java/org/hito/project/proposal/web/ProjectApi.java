package org.hito.project.proposal.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.document.ProjectView;
import org.hito.project.document.ReadProject;
import org.hito.project.portfolio.ListedProject;
import org.hito.project.portfolio.Portfolio;
import org.hito.project.register.web.ProjectQuery;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.annotations.ParameterObject;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that list and read projects. A project advances through its tasks, not through these endpoints. */
@RestController
class ProjectApi {

    private final Portfolio list;
    private final ReadProject read;

    ProjectApi(Portfolio list, ReadProject read) {
        this.list = list;
        this.read = read;
    }

    @GetMapping("/api/projects")
    @Operation(summary = "List projects")
    PageOf<ListedProject> list(
            @ParameterObject ProjectQuery asked,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        int rows = PageLimit.of(limit);
        return asked.filter().map(it -> list.page(it, after, rows)).orElse(PageOf.empty());
    }

    @GetMapping("/api/projects/{id}")
    @Operation(summary = "Read a project")
    ProjectView project(@PathVariable String id) {
        return read.of(Ids.of(id, "problem.project-not-found"));
    }
}
