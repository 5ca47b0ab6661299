package org.hito.firms.event;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The form data for a new firm event: purpose, dates, place and guests.
 *
 * @param lastDay null for a one-day event
 * @param firms the ids of the invited firms, unless all are invited
 */
record ConveneEncounterForm(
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
