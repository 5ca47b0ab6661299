package org.hito.initiative;

/** Part that a person has in one initiative; the lower-case name is the role in a model. */
public enum TeamRole {
    DIRECTOR,
    /** The director while somebody stands in: reads everything, and has no tasks until the return. */
    DIRECTOR_AWAY,
    PROFESSIONAL,
    SECRETARY,
    /** Another system. It reads and records like a professional, but gets no tasks and is not listed with the team. */
    SERVICE_ACCOUNT;

    public String modelName() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
