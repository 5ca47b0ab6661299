package org.hito.project.register;

/** The stages of a project. */
public enum ProjectStage {
    IDEA,
    SCREENING,
    FORMULATION,
    EXECUTION,
    CLOSED
}
