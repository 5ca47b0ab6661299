package org.hito.council.minutes.text;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.session.AttendancePeriod;

/**
 * Determines the name that the minutes show for each seat in a vote (its holder or a substitute), and why a seat has no
 * ballot.
 */
record MinutesVoterNames(MinutesSources sources, Round round, MinutesFormatter words) {

    /** Why a seat has no counted ballot. */
    enum Missing {
        RECUSED,
        VACANT,
        ABSENT,
        NOT_CAST
    }

    /** The person who voted or attended the vote; otherwise the holder. A recusal is always the holder's. */
    String name(RollSeat seat) {
        if (isVacant(seat)) {
            return words.name(null);
        }
        UUID person = seat.recused()
                ? seat.holder()
                : Optional.ofNullable(seat.voter()).or(() -> attendee(seat)).orElse(seat.holder());
        return Objects.equals(person, seat.holder())
                ? words.name(person)
                : words.message("substitute", words.name(person), words.name(seat.holder()));
    }

    Missing missing(RollSeat seat) {
        if (seat.recused()) {
            return Missing.RECUSED;
        }
        if (isVacant(seat)) {
            return Missing.VACANT;
        }
        return sources.written() || seat.attending() || attendee(seat).isPresent() ? Missing.NOT_CAST : Missing.ABSENT;
    }

    /** The substitute, if they were present during the vote. */
    Optional<UUID> attendingSubstitute(RollSeat seat) {
        return attendee(seat).filter(it -> !it.equals(seat.holder()));
    }

    private static boolean isVacant(RollSeat seat) {
        return seat.holder() == null || seat.vacated();
    }

    /** The last person entitled to the seat's vote who was present while it was open. */
    private Optional<UUID> attendee(RollSeat seat) {
        Instant opened = round.openedAt();
        Instant closed = Objects.requireNonNullElse(round.end().at(), opened);
        List<AttendancePeriod> stays = sources.session().seats().stream()
                .filter(it -> it.seat().equals(seat.seat()))
                .flatMap(it -> it.attendancePeriods().stream())
                .filter(it -> seat.isOf(it.person()) && it.overlaps(opened, closed))
                .toList();
        // A stay that only touches the opening or the close counts if the roll confirms it.
        return stays.stream()
                .filter(it -> it.from().isBefore(closed) && !opened.equals(it.until()))
                .reduce((first, last) -> last)
                .or(() -> stays.stream().filter(it -> seat.attending()).reduce((first, last) -> last))
                .map(AttendancePeriod::person);
    }
}
