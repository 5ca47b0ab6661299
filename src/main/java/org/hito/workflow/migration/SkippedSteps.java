package org.hito.workflow.migration;

/** What happens to new steps that an initiative has already gone past. */
public enum SkippedSteps {
    CATCH_UP,
    WAIVE
}
