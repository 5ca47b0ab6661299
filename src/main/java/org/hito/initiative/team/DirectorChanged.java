package org.hito.initiative.team;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Published in the transaction that hands an initiative to another director.
 *
 * @param director the permanent director before this change, even if there was an acting director
 * @param from who directed until now
 * @param to who directs from now on
 * @param kind null if the director returns
 * @param until the acting director's last day, or null
 */
public record DirectorChanged(
        UUID initiative,
        UUID director,
        UUID from,
        UUID to,
        @Nullable DirectorChangeKind kind,
        @Nullable LocalDate until) {}
