package org.hito.operation.goal;

/** The kinds of records that can be linked to a goal. */
public enum WorkKind {
    ACTION,
    PROJECT,
    INDICATOR
}
