package org.hito.initiative;

import org.hito.platform.Permission;
import org.hito.platform.StateMoved;

/** Life of an initiative; withdrawn and rejected ones are CLOSED. */
public enum InitiativeStatus {
    REGISTERED,
    IN_CREATION,
    ON_HOLD,
    OPERATING,
    CLOSED;

    /** Work on tasks and votes is open: not on hold, not closed. */
    public boolean atWork() {
        return this != ON_HOLD && this != CLOSED;
    }

    /** Leave to work on it, for whoever may. */
    public Permission work() {
        return Permission.granted().unless(!atWork(), () -> new StateMoved("problem.initiative-is." + this));
    }

    public boolean open() {
        return this != CLOSED;
    }
}
