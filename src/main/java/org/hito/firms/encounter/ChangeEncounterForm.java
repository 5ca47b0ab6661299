package org.hito.firms.encounter;

import java.time.LocalDate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How an encounter is from now on.
 *
 * @param lastDay null where it takes one day
 * @param grounds that firms read too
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
