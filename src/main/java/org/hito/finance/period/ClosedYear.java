package org.hito.finance.period;

import java.time.Instant;
import java.util.UUID;

/**
 * A calendar year whose books are closed, so that only the director may still change its money entries. Annulling this
 * record reopens the year.
 */
public record ClosedYear(UUID id, UUID initiative, int year, UUID person, Instant at) {}
