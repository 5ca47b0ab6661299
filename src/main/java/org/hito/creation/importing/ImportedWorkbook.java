package org.hito.creation.importing;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A workbook loaded for an imported initiative.
 *
 * @param summary a line for each earlier decision in it; empty if there are none
 * @param item the matter in which the council was last asked to confirm it, or null
 * @param annulmentItem the undecided matter on annulling it, or null
 */
public record ImportedWorkbook(
        UUID batch,
        UUID initiative,
        String summary,
        InitiativeImport.Confirmation confirmation,
        @Nullable UUID item,
        @Nullable UUID annulmentItem,
        @Nullable String annulmentGrounds,
        @Nullable UUID annulmentAskedBy) {

    /** Whether it brought decisions that the council has not confirmed. */
    public boolean isPending() {
        return !summary.isEmpty() && confirmation != InitiativeImport.Confirmation.CONFIRMED;
    }
}
