package org.hito.platform.layout;

/** The sections of the main menu, in display order. Each has the text {@code MenuSection.<NAME>}. */
public enum MenuSection {
    HOME,
    INITIATIVES,
    PROJECTS,
    FIRMS,
    COUNCILS,
    CALENDAR,
    REPORTS,
    AUDIT,
    ADMINISTRATION,
    /** Personal pages. They appear in the account menu instead of the main menu. */
    ACCOUNT
}
