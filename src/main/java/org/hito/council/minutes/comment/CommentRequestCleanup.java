package org.hito.council.minutes.comment;

import org.hito.council.minutes.MinutesApproved;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Withdraws the notifications that ask for comments once the minutes are approved. */
@Component
class CommentRequestCleanup {

    private final InAppNotifications inAppNotifications;

    CommentRequestCleanup(InAppNotifications inAppNotifications) {
        this.inAppNotifications = inAppNotifications;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(MinutesApproved event) {
        inAppNotifications.withdraw("/minutes/" + event.minutes() + "/draft");
    }
}
