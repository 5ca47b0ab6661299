package org.hito.council.round.lifecycle;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/** Event: the chair adjourned a matter, until a date or until it is resumed manually. Published in the adjourning transaction. */
public record RoundAdjourned(
        UUID round,
        UUID item,
        @Nullable UUID initiative,
        @Nullable Phase phase,
        @Nullable LocalDate until) {}
