package org.hito.initiative;

/** The sections of an initiative, in display order. Each has the text {@code InitiativeSection.<NAME>}. */
public enum InitiativeSection {
    OVERVIEW,
    PLAN,
    PROJECTS,
    FIRMS,
    FUNDING,
    GOVERNANCE,
    HISTORY
}
