package org.hito.project.group.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.project.group.web.GroupViews.GroupView;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoint that reads one working group. */
@RestController
@RequestMapping("/api/groups/{id}")
class WorkingGroupApi {

    private final GroupViews groups;

    WorkingGroupApi(GroupViews groups) {
        this.groups = groups;
    }

    @GetMapping
    @Operation(summary = "Read a working group")
    GroupView group(@PathVariable String id) {
        return groups.of(id);
    }
}
