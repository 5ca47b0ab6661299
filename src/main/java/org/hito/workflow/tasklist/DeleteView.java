package org.hito.workflow.tasklist;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/**
 * Deletes one of the current user's saved filters of the task list. The page keeps the filter applied, so that it can
 * be saved again.
 */
@CommandRoute(
        name = "delete-view",
        summary = "Delete one of your saved views",
        page = "/inbox/views/{id}/delete",
        api = "DELETE /api/inbox/views/{id}",
        status = HttpStatus.NO_CONTENT,
        notice = "pending.view.deleted")
class DeleteView implements ButtonCommand<SavedView, None> {

    private final SavedViews views;

    DeleteView(SavedViews views) {
        this.views = views;
    }

    @Override
    public Permission permission(SavedView view) {
        return Permission.granted();
    }

    @Override
    public None execute(SavedView view) {
        views.delete(view);
        return None.NONE;
    }
}
