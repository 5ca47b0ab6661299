package org.hito.project.portfolio.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.portfolio.SharedSummaries;
import org.hito.project.portfolio.SharedSummary;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that read the shared summaries of projects. */
@RestController
class SummaryApi {

    private final SharedSummaries summaries;
    private final InitiativeAccess access;

    SummaryApi(SharedSummaries summaries, InitiativeAccess access) {
        this.summaries = summaries;
        this.access = access;
    }

    @GetMapping("/api/initiatives/{id}/project-summaries")
    @Operation(summary = "List the shared summaries of an initiative's projects")
    PageOf<SharedSummary> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return summaries.page(access.visible(Ids.ofInitiative(id)).id(), after, PageLimit.of(limit));
    }

    @GetMapping("/api/projects/{id}/summary")
    @Operation(summary = "Read the shared summary of a project")
    SharedSummary read(@PathVariable String id) {
        return summaries.readable(Ids.of(id, "problem.project-not-found"));
    }
}
