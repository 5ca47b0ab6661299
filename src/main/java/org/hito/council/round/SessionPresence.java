package org.hito.council.round;

import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Who is at the session that is voting on a round.
 *
 * @param chair the person who presides, or null if nobody does
 * @param sitting the people who are present, by seat
 */
public record SessionPresence(@Nullable UUID chair, Map<UUID, UUID> sitting) {}
