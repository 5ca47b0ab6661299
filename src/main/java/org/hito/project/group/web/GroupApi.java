package org.hito.project.group.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.project.group.web.GroupViews.GroupView;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that lists an initiative's working groups. */
@RestController
@RequestMapping("/api/initiatives/{id}/groups")
class GroupApi {

    private final GroupViews groups;

    GroupApi(GroupViews groups) {
        this.groups = groups;
    }

    @GetMapping
    @Operation(summary = "List the working groups of an initiative")
    PageOf<GroupView> list(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        UUID initiative = Ids.ofInitiative(id);
        return PageOf.of(groups.of(initiative), after, PageLimit.of(limit), GroupView::id);
    }
}
