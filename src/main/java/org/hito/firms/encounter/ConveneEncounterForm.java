package org.hito.firms.encounter;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an encounter is for, when and where, and who is invited.
 *
 * @param lastDay null where it takes one day
 * @param firms that are invited, by id, where not all are
 */
public record ConveneEncounterForm(
        EncounterKind kind,
        String name,
        String purpose,
        LocalDate firstDay,
        @Nullable LocalDate lastDay,
        String place,
        String agenda,
        @Nullable String rules,
        Guests guests,
        @Nullable List<String> firms) {

    public enum Guests {
        ALL,
        CHOSEN
    }

    LocalDate end() {
        return Objects.requireNonNullElse(lastDay, firstDay);
    }
}
