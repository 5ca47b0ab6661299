package org.hito.initiative.page;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.initiative.Exclusion;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * The header and section navigation on every page of an initiative, in any module. Rendered by
 * {@code templates/initiative/frame.html}.
 *
 * @param status a constant with the text {@code status.<CONSTANT>}
 * @param director the director's display name
 * @param standIn the display name of the acting director until {@code standInUntil}, or null
 * @param endedOn its last day, or null if it is not closed
 * @param closing whether its council has decided to close it and the closure is in progress
 * @param demo whether it is demo data
 */
public record InitiativeFrame(
        UUID id,
        String reference,
        String name,
        InitiativeStatus status,
        @Nullable Phase phase,
        String director,
        @Nullable String standIn,
        @Nullable LocalDate standInUntil,
        String activity,
        String territory,
        boolean demo,
        @Nullable Exclusion exclusion,
        boolean late,
        @Nullable LocalDate heldUntil,
        @Nullable LocalDate endedOn,
        boolean closing,
        Sight sight,
        InitiativeMenu menu,
        boolean hasApprovedStrategy) {

    public String path() {
        return "/initiatives/" + id;
    }
}
