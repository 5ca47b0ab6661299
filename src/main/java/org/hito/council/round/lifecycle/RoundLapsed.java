package org.hito.council.round.lifecycle;

import java.util.UUID;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Event: a council vote ended without a quorum, so its matter will be put to the vote again. Published in the
 * transaction that ends the vote.
 */
public record RoundLapsed(
        UUID round,
        UUID item,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        boolean nobodyLeft) {}
