package org.hito.council.body;

import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.lookup.KnownFirms;
import org.jspecify.annotations.Nullable;

/**
 * A seat in a council or committee, with the person who holds it on a given day.
 *
 * @param holder null while the seat is vacant
 * @param until the last day of the tenure, or null if it is open-ended
 * @param termEnds the end of the holder's term, which only reminds, or null
 * @param post the holder's position in their firm, in an advisory council
 * @param firm in an advisory council, the id of the seat's firm when the seat was created
 */
public record Seat(
        UUID id,
        UUID body,
        int ordinal,
        Position position,
        String institution,
        Sector sector,
        @Nullable UUID holder,
        @Nullable LocalDate since,
        @Nullable LocalDate until,
        @Nullable LocalDate termEnds,
        @Nullable Substitute substitute,
        @Nullable FirmPost post,
        @Nullable UUID firm) {

    /** The holder's substitute, if the body's rule allows one. */
    public record Substitute(
            UUID person, LocalDate since, @Nullable LocalDate until) {}

    static Seat vacant(
            UUID body, int ordinal, Position position, String institution, Sector sector, @Nullable UUID firm) {
        return new Seat(
                UUID.randomUUID(),
                body,
                ordinal,
                position,
                institution,
                sector,
                null,
                null,
                null,
                null,
                null,
                null,
                firm);
    }

    /** The firm that this seat was created for, regardless of its current name. */
    public Optional<UUID> firmAmong(KnownFirms known) {
        return known.find(firm, institution);
    }

    public boolean heldBy(UUID person) {
        return person.equals(holder);
    }

    public boolean hasSubstitute(UUID person) {
        return substitute != null && substitute.person().equals(person);
    }
}
