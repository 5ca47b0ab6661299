package org.hito.council.round;

import org.jspecify.annotations.Nullable;

/** The status of a round. Only an open round accepts ballots. A round never reopens; a new round is opened instead. */
public enum RoundStatus {
    OPEN,
    CLOSED,
    HELD,
    LAPSED,
    WITHDRAWN;

    /** The status to display. A round without a quorum in a session is stored as adjourned but shown as lapsed. */
    public RoundStatus displayed(@Nullable EndedBy by) {
        return this == HELD && by == EndedBy.SESSION ? LAPSED : this;
    }
}
