package org.hito.initiative;

import java.util.List;
import java.util.Optional;
import org.hito.identity.Role;

/** Part that a person has in one initiative; the lower-case name is the role in a model. */
public enum TeamRole {
    DIRECTOR,
    /** The director while somebody stands in: reads everything, and has no tasks until the return. */
    DIRECTOR_AWAY,
    PROFESSIONAL,
    SECRETARY,
    /** Another system. It reads and records like a professional, but gets no tasks and is not listed with the team. */
    SERVICE_ACCOUNT;

    /** The roles that the director gives and takes. */
    public static final List<TeamRole> STAFF = List.of(PROFESSIONAL, SECRETARY);

    /** The role of an account on which this membership rests. A service account has none. */
    public Optional<Role> accountRole() {
        return Optional.ofNullable(
                switch (this) {
                    case DIRECTOR, DIRECTOR_AWAY -> Role.DIRECTOR;
                    case PROFESSIONAL -> Role.PROFESSIONAL;
                    case SECRETARY -> Role.SECRETARY;
                    case SERVICE_ACCOUNT -> null;
                });
    }

    public String modelName() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }
}
