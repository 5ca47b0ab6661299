package org.hito.council.session;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;

/**
 * A meeting of a body. Lock its row before any change. One agenda item is open at a time, and no other changes while it is.
 *
 * @param minutes its planned duration
 * @param seats empty until it begins
 * @param grounds why it was cancelled
 * @param revision how often its agenda was changed after it was convened
 */
public record Session(
        UUID id,
        UUID body,
        UUID secretary,
        SessionMode mode,
        String place,
        String notice,
        boolean secondCall,
        UUID convenedBy,
        Instant convenedAt,
        Instant planned,
        int minutes,
        SessionStatus status,
        @Nullable Instant started,
        @Nullable Instant ended,
        @Nullable UUID endedBy,
        @Nullable String grounds,
        List<SessionSeat> seats,
        List<AgendaPoint> agenda,
        List<SessionRemark> remarks,
        int revision,
        Officers officers,
        Formalities formalities) {

    /** Earlier than this before its scheduled time, a session begins only with everybody present. */
    private static final Duration EARLY_START = Duration.ofMinutes(30);

    /** What comes next, as the gateway of the process reads it. */
    public enum Next {
        POINT_WAITING,
        POINT_OPEN,
        ALL_TREATED
    }

    public Session {
        seats = List.copyOf(seats);
        agenda = List.copyOf(agenda);
        remarks = List.copyOf(remarks);
    }

    /** A session without recorded officers or formalities. */
    public Session(
            UUID id,
            UUID body,
            UUID secretary,
            SessionMode mode,
            String place,
            String notice,
            boolean secondCall,
            UUID convenedBy,
            Instant convenedAt,
            Instant planned,
            int minutes,
            SessionStatus status,
            @Nullable Instant started,
            @Nullable Instant ended,
            @Nullable UUID endedBy,
            @Nullable String grounds,
            List<SessionSeat> seats,
            List<AgendaPoint> agenda,
            List<SessionRemark> remarks,
            int revision) {
        this(
                id,
                body,
                secretary,
                mode,
                place,
                notice,
                secondCall,
                convenedBy,
                convenedAt,
                planned,
                minutes,
                status,
                started,
                ended,
                endedBy,
                grounds,
                seats,
                agenda,
                remarks,
                revision,
                Officers.NONE,
                Formalities.NONE);
    }

    /** Returns a copy whose agenda items are numbered in agenda order, as in the minutes. */
    Session renumbered() {
        return new Session(
                id,
                body,
                secretary,
                mode,
                place,
                notice,
                secondCall,
                convenedBy,
                convenedAt,
                planned,
                minutes,
                status,
                started,
                ended,
                endedBy,
                grounds,
                seats,
                agenda.stream().map(AgendaPoint::renumbered).toList(),
                remarks,
                revision,
                officers,
                formalities);
    }

    public Instant plannedEnd() {
        return planned.plus(Duration.ofMinutes(minutes));
    }

    public AgendaPoint point(int number) {
        return agenda.stream()
                .filter(it -> it.number() == number)
                .findFirst()
                .orElseThrow(() -> new NotFound("problem.point-not-found"));
    }

    public Optional<AgendaPoint> openPoint() {
        return agenda.stream().filter(it -> it.status() == AgendaStatus.OPEN).findFirst();
    }

    public List<AgendaPoint> waiting() {
        return agenda.stream().filter(it -> it.status() == AgendaStatus.WAITING).toList();
    }

    public Next next() {
        if (openPoint().isPresent()) {
            return Next.POINT_OPEN;
        }
        return waiting().isEmpty() ? Next.ALL_TREATED : Next.POINT_WAITING;
    }

    /** The person now present for each seat. */
    public Map<UUID, UUID> presentBySeat() {
        return presentBySeat(seats);
    }

    public static Map<UUID, UUID> presentBySeat(List<SessionSeat> seats) {
        return seats.stream()
                .filter(SessionSeat::present)
                .collect(Collectors.toUnmodifiableMap(SessionSeat::seat, it -> Objects.requireNonNull(it.person())));
    }

    /** The seat of which this person is the holder or substitute at the session. */
    public Optional<SessionSeat> seatFor(UUID person) {
        return seats.stream().filter(it -> it.isOf(person)).findFirst();
    }

    public boolean isEarly(Instant now) {
        return now.isBefore(planned.minus(EARLY_START));
    }

    /** The acting secretary, or else the one named in the invitation. */
    public UUID currentSecretary() {
        return officers.current(Office.SECRETARY).orElse(secretary);
    }

    /** The last person who presided. Empty if nobody did, or if no officers were recorded. */
    public Optional<UUID> chairSigner() {
        return officers.of(Office.CHAIR).stream().map(OfficerTerm::person).reduce((first, last) -> last);
    }

    /** The last secretary who does not sign as chair. */
    public UUID secretarySigner() {
        return officers.of(Office.SECRETARY).stream()
                .map(OfficerTerm::person)
                .filter(it -> !chairSigner().equals(Optional.of(it)))
                .reduce(secretary, (first, last) -> last);
    }

    /** The audience of the tasks of an open session. While nobody presides, it includes the body's chair. */
    public List<String> taskAudience() {
        return Stream.of(
                        officers.current(Office.CHAIR)
                                .map(it -> InAppNotifications.key("owner", it))
                                .orElse(InAppNotifications.key("chair", body)),
                        InAppNotifications.key("owner", currentSecretary()))
                .distinct()
                .toList();
    }
}
