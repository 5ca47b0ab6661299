package org.hito.council.session;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.jspecify.annotations.Nullable;

/**
 * A seat of the body at a session, with its attendance.
 *
 * @param substitute who may attend for the holder on that day, if the rule allows it
 * @param person the current or last attendee, or null if nobody came
 * @param stays all periods of attendance, oldest first; empty for sessions from before these were stored
 */
public record SessionSeat(
        UUID seat,
        int ordinal,
        Position position,
        String institution,
        @Nullable UUID holder,
        @Nullable UUID substitute,
        AttendanceMode mode,
        @Nullable UUID person,
        @Nullable Instant arrived,
        @Nullable Instant gone,
        List<AttendancePeriod> stays) {

    /** The chair's seat first, then the others in their order. */
    public static final Comparator<SessionSeat> PRECEDENCE = Comparator.comparing(
                    (SessionSeat seat) -> seat.position() != Position.CHAIR)
            .thenComparing(SessionSeat::ordinal);

    /** Creates a seat for which nobody has arrived yet. */
    public static SessionSeat expected(Seat seat, @Nullable UUID substitute) {
        return new SessionSeat(
                seat.id(),
                seat.ordinal(),
                seat.position(),
                seat.institution(),
                seat.holder(),
                substitute,
                AttendanceMode.ABSENT,
                null,
                null,
                null,
                List.of());
    }

    /** Whether the holder or substitute is present now. */
    public boolean present() {
        return arrived != null && gone == null;
    }

    public boolean isOf(UUID someone) {
        return someone.equals(holder) || someone.equals(substitute);
    }

    /** The current attendance mode; {@code ABSENT} after the attendee has left. */
    public AttendanceMode currentMode() {
        return present() ? mode : AttendanceMode.ABSENT;
    }

    /** Like {@link #currentMode}, as the attendance form shows it. */
    public AttendanceChoice choice() {
        return present() ? lastChoice() : AttendanceChoice.ABSENT;
    }

    /** How the seat last attended, even if the attendee has left. */
    public AttendanceChoice lastChoice() {
        return AttendanceChoice.of(mode, !stays.isEmpty() && stays.getLast().remote());
    }

    /** Returns the periods of attendance. Older sessions stored only the last one. */
    public List<AttendancePeriod> attendancePeriods() {
        return !stays.isEmpty() || person == null || arrived == null
                ? stays
                : List.of(new AttendancePeriod(mode, person, arrived, gone));
    }

    /** Returns a copy with the attendance from this moment on. A person who leaves stays on record with the time of leaving. */
    public SessionSeat attending(AttendanceChoice next, Instant at) {
        if (next == choice()) {
            return this;
        }
        List<AttendancePeriod> before =
                attendancePeriods().stream().map(it -> it.over(at)).toList();
        if (next == AttendanceChoice.ABSENT) {
            return with(mode, person, arrived, at, before);
        }
        UUID who = Objects.requireNonNull(next.bySubstitute() ? substitute : holder);
        return with(
                next.mode(),
                who,
                arrived == null ? at : arrived,
                null,
                Stream.concat(before.stream(), Stream.of(AttendancePeriod.of(next, who, at, null, holder)))
                        .toList());
    }

    /** The seat with its current holder and substitute. Anybody else who was attending for it stops doing so. */
    public SessionSeat heldBy(@Nullable UUID newHolder, @Nullable UUID newSubstitute, Instant at) {
        SessionSeat held = new SessionSeat(
                seat, ordinal, position, institution, newHolder, newSubstitute, mode, person, arrived, gone, stays);
        boolean entitled = Objects.equals(person, mode == AttendanceMode.SUBSTITUTE ? newSubstitute : newHolder);
        return entitled ? held : held.attending(AttendanceChoice.ABSENT, at);
    }

    /** @param corrected in order of time */
    public SessionSeat withAttendancePeriods(List<AttendancePeriod> corrected) {
        if (corrected.isEmpty()) {
            return with(AttendanceMode.ABSENT, null, null, null, List.of());
        }
        AttendancePeriod last = corrected.getLast();
        return with(last.mode(), last.person(), corrected.get(0).from(), last.until(), List.copyOf(corrected));
    }

    /** Whether the person was attending for this seat at that moment. */
    public boolean wasAttendedBy(UUID someone, Instant at) {
        return attendancePeriods().stream().anyMatch(it -> it.person().equals(someone) && it.covers(at));
    }

    private SessionSeat with(
            AttendanceMode how,
            @Nullable UUID who,
            @Nullable Instant from,
            @Nullable Instant until,
            List<AttendancePeriod> everybody) {
        return new SessionSeat(
                seat, ordinal, position, institution, holder, substitute, how, who, from, until, everybody);
    }
}
