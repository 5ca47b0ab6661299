package org.hito.workflow.engine;

import java.util.Date;

/** A timer was woken before its day; nothing has happened, and it waits on. */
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
