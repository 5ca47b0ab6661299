package org.hito.council.rule;

/** What would have been different in a council vote without some of its ballots. */
public enum Dependence {
    NONE,
    OUTCOME,
    QUORUM
}
