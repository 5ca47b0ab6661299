package org.hito.creation.arrival;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An imported workbook of an initiative that was brought in.
 *
 * @param summary a line for each earlier decision that it brought; empty if it brought none
 * @param item the question in which the council was last asked to confirm it, or null
 * @param annulmentItem the undecided question whether to annul it, or null
 */
public record PastImport(
        UUID batch,
        UUID initiative,
        String summary,
        Arrival.Confirmation confirmation,
        @Nullable UUID item,
        @Nullable UUID annulmentItem,
        @Nullable String annulmentGrounds,
        @Nullable UUID annulmentAskedBy) {

    /** Whether it brought decisions that the council has not confirmed. */
    public boolean isPending() {
        return !summary.isEmpty() && confirmation != Arrival.Confirmation.CONFIRMED;
    }
}
