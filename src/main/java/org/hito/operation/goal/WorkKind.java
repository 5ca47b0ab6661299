package org.hito.operation.goal;

/** The kinds of work that can be linked to a regional goal. */
public enum WorkKind {
    ACTION,
    PROJECT,
    INDICATOR
}
