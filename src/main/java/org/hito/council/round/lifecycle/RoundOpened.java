package org.hito.council.round.lifecycle;

import java.util.UUID;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Event: a voting round was opened on a matter; {@code number} counts the matter's rounds. Published in the opening
 * transaction.
 */
public record RoundOpened(
        UUID round,
        int number,
        UUID item,
        @Nullable UUID initiative,
        @Nullable Phase phase) {}
