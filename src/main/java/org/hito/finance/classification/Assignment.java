package org.hito.finance.classification;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Gives a recorded expense another plan action. The expense keeps its id.
 *
 * @param action null if the expense no longer names one
 */
record Assignment(
        UUID id,
        UUID initiative,
        UUID entry,
        int number,
        String concept,
        @Nullable UUID action,
        UUID person,
        Instant at) {}
