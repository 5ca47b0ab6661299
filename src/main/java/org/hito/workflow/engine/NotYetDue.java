package org.hito.workflow.engine;

import java.util.Date;

/** Thrown when a timer fires before its due date. Nothing has changed, and the timer is rescheduled. */
class NotYetDue extends RuntimeException {

    private final long due;

    NotYetDue(Date due) {
        super("This timer is due at " + due.toInstant());
        this.due = due.getTime();
    }

    Date due() {
        return new Date(due);
    }
}
