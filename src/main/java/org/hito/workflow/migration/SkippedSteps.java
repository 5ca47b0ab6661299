package org.hito.workflow.migration;

/**
 * What a process migration does with steps that the new model adds before an initiative's current position: open tasks
 * to catch up on them, or waive them.
 */
public enum SkippedSteps {
    CATCH_UP,
    WAIVE
}
