package org.hito.workflow.task.pending;

import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.platform.Permission;
import org.springframework.http.HttpStatus;

/** Removes a notification from the current user's task list. */
@CommandRoute(
        name = "dismiss-notice",
        summary = "Remove a notice from your inbox",
        page = "/inbox/notices/{id:uuid}/dismiss",
        api = "POST /api/notices/{id}/dismiss",
        operation = "notice_dismiss",
        status = HttpStatus.NO_CONTENT)
class DismissNotification implements ButtonCommand<UUID, None>, SubjectLoader<UUID> {

    private final InAppNotifications inAppNotifications;

    DismissNotification(InAppNotifications inAppNotifications) {
        this.inAppNotifications = inAppNotifications;
    }

    @Override
    public UUID find(Target target) {
        return target.id("problem.notice-not-found");
    }

    @Override
    public String page(UUID notification) {
        return "/inbox";
    }

    /** A notification that is addressed to others is not found. */
    @Override
    public Permission permission(UUID notification) {
        return Permission.granted();
    }

    @Override
    public None execute(UUID notification) {
        inAppNotifications.dismiss(notification);
        return None.NONE;
    }
}
