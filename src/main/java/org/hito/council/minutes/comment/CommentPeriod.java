package org.hito.council.minutes.comment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;

/**
 * The period in which members may comment on draft minutes.
 *
 * @param until its last day
 */
public record CommentPeriod(UUID minutes, LocalDate until, UUID by, Instant at) {}
