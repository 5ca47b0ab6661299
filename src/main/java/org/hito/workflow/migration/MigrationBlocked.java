package org.hito.workflow.migration;

import org.hito.platform.StateConflict;

/** The initiative cannot be migrated from its current position. */
public class MigrationBlocked extends StateConflict {

    private final String element;

    MigrationBlocked(String reason, String element, String label) {
        super("problem.migration." + reason, label);
        this.element = element;
    }

    public String element() {
        return element;
    }
}
