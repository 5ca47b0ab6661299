package org.hito.initiative;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Somebody else directs an initiative from now on. Published in the transaction that passes it on.
 *
 * @param director the director before this change, even if somebody stood in
 * @param from who did until now
 * @param to who does
 * @param kind null where the director is back
 * @param until last day of whoever stands in, or null
 */
public record DirectionPassed(
        UUID initiative, UUID director, UUID from, UUID to, @Nullable DirectionKind kind, @Nullable LocalDate until) {}
