package org.hito.council.round.insession;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.lifecycle.EndRound;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Tracks written votes that were postponed to a session. If the session does not take them up, a new written round opens
 * with the earlier ballots.
 */
@Component
class PostponedVotes {

    /** Copies the ballots of members who still vote for the same seat; secret ballots were destroyed unread. */
    private static final String KEEP = """
            INSERT INTO council_ballot (round, seat, person, vote, grounds, conditions, chosen, steps, way, cast_at, changed_at)
            SELECT s.round, b.seat, b.person, b.vote, b.grounds, b.conditions, b.chosen, b.steps, b.way, b.cast_at,
              b.changed_at
            FROM council_ballot b JOIN council_round r ON r.id = b.round
            JOIN council_round_seat s ON s.round = :now AND s.seat = b.seat AND b.person IN (s.holder, s.substitute)
            JOIN council_round n ON n.id = s.round AND NOT n.secret
            WHERE b.round = :before AND r.put_off_to IS NOT NULL AND b.withdrawn_at IS NULL AND b.vote IS NOT NULL
              AND s.recusal IS NULL
            RETURNING seat
            """;

    /** Copies the phone votes without an objection, of members who still hold the seat. */
    private static final String KEEP_PHONED = """
            INSERT INTO council_phoned_vote (round, seat, person, vote, grounds, steps, written_by, at)
            SELECT s.round, p.seat, p.person, p.vote, p.grounds, p.steps, p.written_by, p.at
            FROM council_phoned_vote p JOIN council_round r ON r.id = p.round
            JOIN council_round_seat s ON s.round = :now AND s.seat = p.seat AND s.holder = p.person
            JOIN council_round n ON n.id = s.round AND NOT n.secret
            WHERE p.round = :before AND r.put_off_to IS NOT NULL AND p.objection IS NULL AND s.recusal IS NULL
            """;

    private final JdbcClient jdbc;
    private final RoundTable rounds;
    private final RoundProcess process;
    private final EndRound endRound;
    private final CouncilAuditWriter auditLog;
    private final Clock clock;
    private final ApplicationEventPublisher events;
    private final InAppNotifications notifications;

    PostponedVotes(
            JdbcClient jdbc,
            RoundTable rounds,
            RoundProcess process,
            EndRound endRound,
            CouncilAuditWriter auditLog,
            Clock clock,
            ApplicationEventPublisher events,
            InAppNotifications notifications) {
        this.jdbc = jdbc;
        this.rounds = rounds;
        this.process = process;
        this.endRound = endRound;
        this.auditLog = auditLog;
        this.clock = clock;
        this.events = events;
        this.notifications = notifications;
    }

    /** Also tells the council, until the session's time. */
    void add(Round round, UUID session, Instant planned) {
        notifications.putLatest(
                Stream.of("chair", "member", "substitute")
                        .map(it -> InAppNotifications.key(it, round.item().body()))
                        .toList(),
                round.secret() ? "council.vote-postponed.secret" : "council.vote-postponed",
                Map.of("title", round.item().title()),
                "/rounds/" + round.id(),
                planned);
        jdbc.sql("UPDATE council_round SET put_off_to = ? WHERE id = ?")
                .params(session, round.id())
                .update();
    }

    /** Returns those of the matters whose written vote waits for that session. */
    List<UUID> waitingFor(UUID session, Collection<UUID> items) {
        return jdbc.sql("""
                        SELECT item FROM council_round
                        WHERE put_off_to = ? AND item = ANY (?) AND status = 'HELD' AND resumed_at IS NULL
                        """)
                .params(session, items.toArray(UUID[]::new))
                .query(UUID.class)
                .list();
    }

    /** Updates the votes' reason, which names the session's time, after it was rescheduled. */
    void updateReason(UUID session, String grounds) {
        jdbc.sql("UPDATE council_round SET grounds = ? WHERE put_off_to = ? AND status = 'HELD' AND resumed_at IS NULL")
                .params(grounds, session)
                .update();
    }

    void resume(Round before) {
        UUID item = before.item().id();
        if (!process.roundResumed(item)) {
            return;
        }
        notifications.withdraw("/rounds/" + before.id());
        UUID now = rounds.lockLast(item).orElseThrow().id();
        if (jdbc.sql(KEEP_PHONED).param("now", now).param("before", before.id()).update() > 0) {
            events.publishEvent(new PhoneVotesCarriedOver(now));
        }
        List<UUID> seats = jdbc.sql(KEEP)
                .param("now", now)
                .param("before", before.id())
                .query(UUID.class)
                .list();
        if (seats.isEmpty()) {
            return;
        }
        Round round = rounds.lock(now);
        auditLog.ballotsCarriedOver(round, before, seats);
        endRound.closeIfSettled(round, clock.instant());
        seats.forEach(seat -> process.seatDone(item, seat));
    }
}
