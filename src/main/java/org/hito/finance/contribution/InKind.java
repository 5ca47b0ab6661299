package org.hito.finance.contribution;

/** The kinds of non-cash contribution. */
public enum InKind {
    STAFF,
    SPACE,
    EQUIPMENT,
    SERVICES,
    KNOWLEDGE
}
