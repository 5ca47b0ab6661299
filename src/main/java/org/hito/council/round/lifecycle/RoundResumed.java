package org.hito.council.round.lifecycle;

import java.util.UUID;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** Event: the vote on an adjourned matter is resumed, and a new round opens. Published in the opening transaction. */
public record RoundResumed(
        UUID adjourned,
        UUID item,
        @Nullable UUID initiative,
        @Nullable Phase phase) {}
