package org.hito.workflow.migration;

/** The options for new steps that a migrated initiative has already passed. */
public enum SkippedSteps {
    CATCH_UP,
    WAIVE
}
