package org.hito.council.round.recordedvote;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Dispute;
import org.hito.council.round.Objection;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores objections to recorded votes, and decides who may still make one after a round has ended. */
@Component
public class Objections {

    static final int LATE_DAYS = 30;

    private final JdbcClient jdbc;
    private final CouncilAuditWriter auditLog;
    private final CommunityCalendar calendar;
    private final ApplicationEventPublisher events;

    Objections(
            JdbcClient jdbc,
            CouncilAuditWriter auditLog,
            CommunityCalendar calendar,
            ApplicationEventPublisher events) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.events = events;
    }

    /** The last moment to object to a vote that ends at this time. */
    public Instant deadline(Instant ended) {
        return calendar.endOf(calendar.dayOf(ended).plusDays(LATE_DAYS));
    }

    /** The seat of a counted vote that was recorded for this person. She may have left the seat since. */
    public static Optional<RollSeat> recordedFor(Round round, UUID person) {
        return round.roll().stream()
                .filter(it -> (it.votedBy(Way.PHONE) || it.votedBy(Way.HAND)) && person.equals(it.voter()))
                .findFirst();
    }

    /** For a round that has ended. A hold or the end of the initiative does not take this right away. */
    public Permission latePermission(Round round, UUID person, Instant now) {
        Instant ended = round.end().at();
        return Permission.granted()
                .unless(
                        ended == null || recordedFor(round, person).isEmpty(),
                        () -> new StateConflict("problem.no-recorded-vote"))
                .unless(
                        round.objections().stream()
                                .anyMatch(it -> it.standing() && it.person().equals(person)),
                        () -> new StateConflict("problem.already-objected"))
                .unless(
                        ended != null && now.isAfter(deadline(ended)),
                        () -> new StateConflict("problem.objection-too-late", LATE_DAYS));
    }

    /** The caller has checked the permission, and writes the audit entry. */
    public void addInTime(UUID round, UUID seat, UUID person, String grounds, Instant at) {
        insert(round, new Objection(seat, person, grounds, at, false, false));
    }

    /** The caller has locked the round and checked {@link #latePermission}. */
    public void addLate(Round round, UUID person, String grounds, Instant at) {
        RollSeat seat = recordedFor(round, person).orElseThrow();
        Objection objection =
                new Objection(seat.seat(), person, grounds, at.truncatedTo(ChronoUnit.MICROS), true, true);
        insert(round.id(), objection);
        round.add(objection);
        Dispute dispute = Dispute.of(round).orElseThrow();
        auditLog.objectedLate(round, seat, objection, dispute);
        events.publishEvent(new DecisionDisputed(round.id(), round.item(), dispute));
    }

    private void insert(UUID round, Objection it) {
        jdbc.sql("""
                        INSERT INTO council_objection (id, round, seat, person, grounds, at, late, hand)
                        VALUES (?, ?, ?, ?, ?, ?, ?,
                          (SELECT concat(vote, chosen) FROM council_ballot WHERE round = ? AND seat = ? AND way = 'HAND'))
                        """)
                .params(
                        UUID.randomUUID(),
                        round,
                        it.seat(),
                        it.person(),
                        it.grounds(),
                        Timestamp.from(it.at()),
                        it.late(),
                        round,
                        it.seat())
                .update();
    }
}
