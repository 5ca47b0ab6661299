package org.hito.history.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.Set;
import org.hito.history.ProjectHistory;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint for the entries of an initiative's history that concern one project, oldest first. */
@RestController
class ProjectHistoryApi {

    private final ProjectHistory history;
    private final CommunityCalendar calendar;

    ProjectHistoryApi(ProjectHistory history, CommunityCalendar calendar) {
        this.history = history;
        this.calendar = calendar;
    }

    @GetMapping("/api/projects/{id}/history")
    @Operation(summary = "List the history of a project")
    PageOf<AuditEntryJson> history(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return history.page(Ids.of(id, "problem.project-not-found"), Set.of(), false, after, PageLimit.of(limit))
                .map(it -> AuditEntryJson.of(it, calendar));
    }
}
