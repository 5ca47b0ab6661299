package org.hito.workflow.group.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.command.Target;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.group.TaskGroupDirectory;
import org.hito.workflow.group.TaskGroupDirectory.TaskGroupView;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that read the user groups to which the chamber can assign tasks. */
@RestController
class TaskGroupApi {

    private final TaskGroupDirectory directory;

    TaskGroupApi(TaskGroupDirectory directory) {
        this.directory = directory;
    }

    @GetMapping("/api/task-groups")
    @Operation(summary = "List the groups to which models can assign tasks")
    PageOf<TaskGroupView> all(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(directory.all(), after, PageLimit.of(limit), TaskGroupView::id);
    }

    @GetMapping("/api/task-groups/{id}")
    @Operation(summary = "Read a group and its members")
    TaskGroupView one(@PathVariable String id) {
        return directory.view(directory.find(Target.NONE.with("id", id)));
    }
}
