package org.hito.project.register;

/** How a project works with firms: in groups, through a large anchor firm, or one to one. */
public enum Intervention {
    ASSOCIATIVE_GROUPS,
    ANCHOR_FIRM,
    ONE_TO_ONE
}
