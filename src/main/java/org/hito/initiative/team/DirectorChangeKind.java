package org.hito.initiative.team;

/** Whether a person replaces an initiative's director temporarily or permanently. */
public enum DirectorChangeKind {
    /** An acting director, until a date or until the director returns. */
    STAND_IN,
    /** A permanent successor. */
    SUCCESSOR
}
