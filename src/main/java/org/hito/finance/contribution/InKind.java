package org.hito.finance.contribution;

/** What is given where it is not cash. */
public enum InKind {
    STAFF,
    SPACE,
    EQUIPMENT,
    SERVICES,
    KNOWLEDGE
}
