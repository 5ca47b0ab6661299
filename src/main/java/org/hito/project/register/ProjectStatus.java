package org.hito.project.register;

/** Whether a project is active, on hold, cancelled or completed. */
public enum ProjectStatus {
    ACTIVE,
    HELD,
    KILLED,
    CLOSED
}
