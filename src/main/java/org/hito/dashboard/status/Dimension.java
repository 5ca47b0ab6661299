package org.hito.dashboard.status;

/** An aspect of an initiative that is rated separately. */
public enum Dimension {
    SCHEDULE,
    PLAN,
    RESULTS,
    FUNDING,
    PROJECTS
}
