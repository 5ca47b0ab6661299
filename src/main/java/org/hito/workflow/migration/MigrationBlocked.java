package org.hito.workflow.migration;

import org.hito.platform.problem.StateConflict;

/** Thrown when an initiative cannot be migrated to the new process models from its current position. */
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
