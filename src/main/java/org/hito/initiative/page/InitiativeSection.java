package org.hito.initiative.page;

/**
 * The top-level sections in the navigation of an initiative's pages, in display order. Each label is the message
 * {@code InitiativeSection.<NAME>}.
 */
public enum InitiativeSection {
    OVERVIEW,
    PLAN,
    PROJECTS,
    FIRMS,
    FUNDING,
    GOVERNANCE,
    HISTORY
}
