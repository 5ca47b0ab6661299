package org.hito.council.minutes;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;

/**
 * A draft that members comment on.
 *
 * @param until the last day for it
 */
public record Sharing(UUID minutes, LocalDate until, UUID by, Instant at) {}
