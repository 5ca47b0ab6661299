package org.hito.firms.event;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The form data for a firm event that has already taken place.
 *
 * @param firms the ids of the attending firms that are in the initiative's register
 * @param others the other attending firms
 */
record RecordPastEventForm(
        EncounterKind kind,
        String name,
        String purpose,
        LocalDate firstDay,
        @Nullable LocalDate lastDay,
        String place,
        String agenda,
        @Nullable List<String> firms,
        @Nullable List<Attendee> others) {

    record Attendee(String name) {}

    ConveneEncounterForm event() {
        return new ConveneEncounterForm(
                kind, name, purpose, firstDay, lastDay, place, agenda, null, ConveneEncounterForm.Guests.CHOSEN, firms);
    }
}
