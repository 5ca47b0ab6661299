package org.hito.firms.event;

import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The new details of a firm event.
 *
 * @param lastDay null for a one-day event
 * @param grounds the reason, which the firms see too
 */
public record ChangeEncounterForm(
        String name,
        String purpose,
        LocalDate firstDay,
        @Nullable LocalDate lastDay,
        String place,
        String agenda,
        @Nullable String rules,
        String grounds) {

    LocalDate end() {
        return Objects.requireNonNullElse(lastDay, firstDay);
    }
}
