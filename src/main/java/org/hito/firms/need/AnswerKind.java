package org.hito.firms.need;

/** The means by which an initiative answers a need. */
public enum AnswerKind {
    SERVICE,
    PROJECT,
    ENCOUNTER,
    /** The need is declined, and the firm is given the reason. */
    NOTHING
}
