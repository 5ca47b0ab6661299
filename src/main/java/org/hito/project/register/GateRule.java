package org.hito.project.register;

/** The reasons why a particular person decides at a project's gates (the reviews that end its stages). */
public enum GateRule {
    /** The initiative's director. This always applies without separation of duties. */
    DIRECTOR,
    /** The person named by the community, because the director proposed or formulated the project. */
    NAMED,
    /** The chair of the initiative's deciding council, for the same reason. */
    CHAIR,
    /** Any other member of that council, because the chair is also an author or there is no chair. */
    MEMBER,
    /** The director after all, because all others are authors or there is no council. A gate always needs a decider. */
    NOBODY_ELSE
}
