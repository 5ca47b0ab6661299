package org.hito.firms.need;

/** With what an initiative answers a need. */
public enum AnswerKind {
    SERVICE,
    PROJECT,
    ENCOUNTER,
    /** With nothing, for a reason that the firm is told. */
    NOTHING
}
