package org.hito.creation.importing;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The import of an initiative that began before Hito, with the council's confirmation.
 *
 * @param phase its phase at the import, or null if it was already operating
 * @param item the latest matter that asks the council to confirm it, or null if there is none
 * @param passed milestones decided before the import, in order
 */
public record InitiativeImport(
        UUID initiative,
        @Nullable Phase phase,
        UUID broughtBy,
        Instant broughtAt,
        @Nullable UUID item,
        Confirmation confirmation,
        List<PassedMilestone> passed) {

    /** Whether the first three milestones and the launch are not documented. */
    public boolean undocumented() {
        return passed.stream().anyMatch(PassedMilestone::undocumented);
    }

    public enum Confirmation {
        /** No council has been asked yet, because there was none at the import. */
        OPEN,
        ASKED,
        CONFIRMED,
        /** The council returned or rejected it; it can be asked again. */
        REFUSED;

        public boolean canBeAsked() {
            return this == OPEN || this == REFUSED;
        }
    }
}
