package org.hito.dashboard.status;

/** An aspect of an initiative whose status is rated separately, such as its schedule, results or funding. */
public enum Dimension {
    SCHEDULE,
    PLAN,
    RESULTS,
    FUNDING,
    PROJECTS
}
