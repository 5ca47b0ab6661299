package org.hito.initiative;

import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** The life cycle of an initiative. Withdrawn and rejected ones are CLOSED. */
public enum InitiativeStatus {
    REGISTERED,
    IN_CREATION,
    ON_HOLD,
    OPERATING,
    CLOSED;

    /** Whether tasks and votes can proceed: the initiative is neither on hold nor closed. */
    public boolean isActive() {
        return this != ON_HOLD && this != CLOSED;
    }

    /** Denied if the initiative is on hold or closed. Roles are not checked here. */
    public Permission workPermission() {
        return Permission.granted().unless(!isActive(), () -> new StateConflict("problem.initiative-is." + this));
    }

    public boolean open() {
        return this != CLOSED;
    }
}
