package org.hito.firms.need;

/** How an initiative responds to a firm's need: with a service, a project or a firm event, or by declining it. */
public enum AnswerKind {
    SERVICE,
    PROJECT,
    ENCOUNTER,
    /** The need is declined, and the firm is given the reason. */
    NOTHING
}
