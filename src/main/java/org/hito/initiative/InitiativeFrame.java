package org.hito.initiative;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess.Sight;
import org.jspecify.annotations.Nullable;

/**
 * What stands above every page of an initiative, whichever module the page belongs to: header and sections, drawn by {@code
 * templates/initiative/frame.html}.
 *
 * @param status a constant that has a text {@code status.<CONSTANT>}
 * @param director as people call that person
 * @param standIn who directs it until {@code standInUntil}, as people call that person, or null
 * @param endedOn its last day, or null while it goes on
 * @param closing whether its council has decided to close it, and that is still being done
 * @param demo invented for the demonstration
 */
public record InitiativeFrame(
        UUID id,
        String reference,
        String name,
        InitiativeStatus status,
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
        InitiativeMenu menu) {

    public String path() {
        return "/initiatives/" + id;
    }
}
