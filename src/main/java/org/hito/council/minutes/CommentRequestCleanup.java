package org.hito.council.minutes;

import org.hito.workflow.task.Notices;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Withdraws the notifications that ask for comments once the minutes are approved. */
@Component
public class CommentRequestCleanup {

    private final Notices notices;

    CommentRequestCleanup(Notices notices) {
        this.notices = notices;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(MinutesApproved event) {
        notices.withdraw("/minutes/" + event.minutes() + "/draft");
    }
}
