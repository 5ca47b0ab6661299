package org.hito.workflow.teamwork.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.Ids;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.teamwork.TeamComment;
import org.hito.workflow.teamwork.TeamComments;
import org.hito.workflow.teamwork.Todo;
import org.hito.workflow.teamwork.Todos;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads to-dos and comments. */
@RestController
class TeamworkApi {

    private final Todos todos;
    private final TeamComments comments;

    TeamworkApi(Todos todos, TeamComments comments) {
        this.todos = todos;
        this.comments = comments;
    }

    @GetMapping("/api/todos")
    @Operation(summary = "List the open to-dos that you created, by due date")
    PageOf<Todo> created(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return todos.createdByMe().page(after, PageLimit.of(limit));
    }

    @GetMapping("/api/todos/{id}")
    @Operation(summary = "Read a to-do")
    Todo todo(@PathVariable String id) {
        return todos.get(id);
    }

    @GetMapping("/api/initiatives/{id}/todos")
    @Operation(summary = "List the open or the completed to-dos of an initiative, by due date")
    PageOf<Todo> todos(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean done,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return todos.of(Ids.ofInitiative(id), done).page(after, PageLimit.of(limit));
    }

    @GetMapping("/api/initiatives/{id}/comments")
    @Operation(summary = "List the comments of an initiative's team, the newest first")
    PageOf<TeamComment> comments(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return comments.in(Ids.ofInitiative(id), after, PageLimit.of(limit));
    }

    @GetMapping("/api/comments/{kind}/{id}")
    @Operation(summary = "List the comments on a record, the newest first; kind is tasks, projects, actions or todos")
    PageOf<TeamComment> thread(
            @PathVariable String kind,
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return comments.about(comments.subject(kind, id), after, PageLimit.of(limit));
    }
}
