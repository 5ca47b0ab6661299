package org.hito.initiative.team;

import java.util.UUID;
import org.hito.initiative.TeamRole;
import org.jspecify.annotations.Nullable;

/**
 * Published in the transaction in which a person joins or leaves the team of an initiative.
 *
 * @param successor who takes over the open work of a person who leaves; null for the director
 */
public record TeamChanged(
        UUID initiative,
        UUID person,
        TeamRole role,
        boolean joined,
        @Nullable UUID successor) {}
