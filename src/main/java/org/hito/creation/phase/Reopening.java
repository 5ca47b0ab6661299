package org.hito.creation.phase;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * An approved milestone that the council must decide again, because a condition of the approval was not met in time.
 *
 * @param text of the condition
 * @param answer of the director after the council returned it, or null
 */
public record Reopening(
        UUID condition,
        UUID initiative,
        Phase phase,
        String text,
        LocalDate due,
        @Nullable String answer) {}
