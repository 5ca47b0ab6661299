package org.hito.council.session.officer;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.session.AttendancePeriod;
import org.hito.council.session.Office;
import org.hito.council.session.OfficerTerm;
import org.hito.council.session.Officers;
import org.hito.council.session.Session;
import org.hito.council.session.SessionSeat;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;

/**
 * Recalculates who was chair or secretary of a council session, after an attendance correction shows that one of them
 * was absent for some or all of it. Another attendee is recorded in that role for the missing periods.
 *
 * @param session as it was before the correction
 * @param before the officer's seat as it was recorded
 * @param after the same seat, corrected
 * @param replacement who held the office instead, or null if nobody was named
 */
public record OfficerCorrection(
        Session session,
        SessionSeat before,
        SessionSeat after,
        @Nullable UUID replacement) {

    public Officers apply() {
        return new Officers(session.officers().terms().stream()
                .flatMap(it -> isContradicted(it) ? split(it).stream() : Stream.of(it))
                .toList());
    }

    /** A member who held an office was present when the term began and when it ended. */
    private boolean isContradicted(OfficerTerm term) {
        return Stream.of(term.from(), end(term.until()))
                .anyMatch(at -> before.wasAttendedBy(term.person(), at) && !after.wasAttendedBy(term.person(), at));
    }

    private List<OfficerTerm> split(OfficerTerm term) {
        Instant end = end(term.until());
        List<OfficerTerm> parts = new ArrayList<>();
        Instant covered = term.from();
        for (AttendancePeriod attendancePeriod : after.attendancePeriods()) {
            Instant from = Collections.max(List.of(attendancePeriod.from(), covered));
            Instant until = Collections.min(List.of(end(attendancePeriod.until()), end));
            if (attendancePeriod.person().equals(term.person()) && from.isBefore(until)) {
                if (from.isAfter(covered)) {
                    parts.add(replaced(term, covered, from));
                }
                parts.add(new OfficerTerm(
                        term.office(), term.person(), term.acting(), from, until.equals(end) ? term.until() : until));
                covered = until;
            }
        }
        if (parts.isEmpty() || covered.isBefore(end)) {
            parts.add(replaced(term, covered, term.until()));
        }
        return parts;
    }

    private OfficerTerm replaced(OfficerTerm term, Instant from, @Nullable Instant until) {
        UUID person = replacement;
        if (person == null) {
            throw new StateConflict("problem.attendance-contradicts-office");
        }
        Instant end = end(until);
        boolean present = session.seats().stream()
                .map(it -> it.equals(before) ? after : it)
                .anyMatch(it -> it.wasAttendedBy(person, from) && it.wasAttendedBy(person, end));
        boolean otherOffice = session.officers().terms().stream()
                .anyMatch(it -> it.office() != term.office()
                        && it.person().equals(person)
                        && it.from().isBefore(end)
                        && end(it.until()).isAfter(from));
        if (!present || otherOffice) {
            throw new StateConflict("problem.attendance-replacement");
        }
        boolean regular = term.office() == Office.CHAIR
                ? OfficerSuccession.regularChair(session.seats()).anyMatch(person::equals)
                : session.secretary().equals(person);
        return new OfficerTerm(term.office(), person, !regular, from, until);
    }

    private Instant end(@Nullable Instant until) {
        return until == null ? Objects.requireNonNull(session.ended()) : until;
    }
}
