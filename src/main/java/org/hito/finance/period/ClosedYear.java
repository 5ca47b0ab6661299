package org.hito.finance.period;

import java.time.Instant;
import java.util.UUID;

/** A calendar year whose money only the director may still change. Annulling it reopens the year. */
public record ClosedYear(UUID id, UUID initiative, int year, UUID person, Instant at) {}
