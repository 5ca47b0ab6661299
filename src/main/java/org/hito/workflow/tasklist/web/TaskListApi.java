package org.hito.workflow.tasklist.web;

import io.swagger.v3.oas.annotations.Operation;
import java.util.UUID;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.tasklist.PendingItem;
import org.hito.workflow.tasklist.PendingWork;
import org.hito.workflow.tasklist.SavedView;
import org.hito.workflow.tasklist.SavedViews;
import org.hito.workflow.tasklist.TaskListFilter;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Reads the current user's pending work and saved views. */
@RestController
class TaskListApi {

    private final PendingWork work;
    private final SavedViews views;

    TaskListApi(PendingWork work, SavedViews views) {
        this.work = work;
        this.views = views;
    }

    @GetMapping("/api/inbox")
    @Operation(operationId = "inbox_pending", summary = "List your tasks, to-dos and other pending work by due date")
    PageOf<PendingItem> pending(
            @RequestParam(required = false) @Nullable String type,
            @RequestParam(required = false) @Nullable UUID initiative,
            @RequestParam(required = false) TaskListFilter.@Nullable DueWithin due,
            @RequestParam(required = false) @Nullable String scope,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return work.page(work.filter(type, initiative, due, scope), after, PageLimit.of(limit));
    }

    @GetMapping("/api/inbox/views")
    @Operation(operationId = "inbox_views", summary = "List your saved views by name")
    PageOf<SavedView> views(
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(required = false) @Nullable Integer limit) {
        return PageOf.of(views.mine(), after, PageLimit.of(limit), SavedView::id);
    }
}
