package org.hito.initiative;

import java.util.List;
import java.util.Optional;
import org.hito.identity.Role;

/** A person's role in one initiative. Its lower-case name is the role in a process model. */
public enum TeamRole {
    DIRECTOR,
    /** The director while there is an acting director. Reads everything, and gets no tasks until returning. */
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
