package org.hito.council.round.recordedvote;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.BallotContent;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundWriter;
import org.hito.council.rule.Vote;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores votes that members gave by phone and a secretary recorded. Until the round closes they are provisional, and the
 * member may object. They then count for each member who has not objected, voted or left the seat.
 */
@Component
public class PhonedVotes {

    /** How a member was told of her phone vote: the mail server accepted her mail, or whoever recorded the vote says so. */
    public enum Told {
        BY_MAIL,
        BY_RECORDER
    }

    /**
     * @param person the seat's holder, who gave the vote
     * @param objection that person's objection, or null
     * @param told null until that person has been told
     */
    public record PhonedVote(
            UUID seat,
            UUID person,
            Vote vote,
            @Nullable String grounds,
            List<String> steps,
            UUID writtenBy,
            Instant at,
            @Nullable String objection,
            @Nullable Told told,
            boolean replacesEarlier) {

        public PhonedVote {
            steps = Objects.requireNonNullElse(steps, List.of());
        }
    }

    private static final Rows<PhonedVote> VOTE = Rows.of(PhonedVote.class);

    private final JdbcClient jdbc;
    private final RoundWriter writer;
    private final CouncilAuditWriter auditLog;

    PhonedVotes(JdbcClient jdbc, RoundWriter writer, CouncilAuditWriter auditLog) {
        this.jdbc = jdbc;
        this.writer = writer;
        this.auditLog = auditLog;
    }

    public List<PhonedVote> of(UUID round) {
        return jdbc.sql("SELECT * FROM council_phoned_vote WHERE round = ? ORDER BY at, seat")
                .param(round)
                .query(VOTE)
                .list();
    }

    /**
     * Returns the votes that became ballots when the round closed. A ballot that does not record how it was cast is matched
     * by its time.
     */
    public List<PhonedVote> counted(Round round) {
        return round.open()
                ? List.of()
                : of(round.id()).stream()
                        .filter(vote -> round.roll().stream()
                                .filter(it -> it.seat().equals(vote.seat()))
                                .map(RollSeat::counted)
                                .anyMatch(it -> it != null && isOf(it, vote)))
                        .toList();
    }

    private static boolean isOf(Ballot ballot, PhonedVote vote) {
        return ballot.way() == null ? ballot.castAt().equals(vote.at()) : ballot.way() == Way.PHONE;
    }

    /** Replaces any earlier phone vote of that seat. The caller has checked that nobody objected to it. */
    public void put(UUID round, PhonedVote vote) {
        jdbc.sql("""
                        INSERT INTO council_phoned_vote (round, seat, person, vote, grounds, steps, written_by, at, replaces_earlier)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                        ON CONFLICT (round, seat) DO UPDATE SET person = EXCLUDED.person, vote = EXCLUDED.vote,
                          grounds = EXCLUDED.grounds, steps = EXCLUDED.steps, written_by = EXCLUDED.written_by, at = EXCLUDED.at,
                          replaces_earlier = EXCLUDED.replaces_earlier, told = NULL
                        """)
                .param(round)
                .param(vote.seat())
                .param(vote.person())
                .param(vote.vote().name())
                .param(vote.grounds())
                .param(Rows.jsonOrNull(vote.steps()))
                .param(vote.writtenBy())
                .param(Timestamp.from(vote.at()))
                .param(vote.replacesEarlier())
                .update();
    }

    /** Changes nothing if the member has been told already, or the vote was replaced after the time that she was told about. */
    public void recordTold(UUID round, UUID person, Vote vote, Instant asOf, Told how) {
        jdbc.sql(
                        "UPDATE council_phoned_vote SET told = ? WHERE round = ? AND person = ? AND vote = ? AND at <= ? AND told IS NULL")
                .params(how.name(), round, person, vote.name(), Timestamp.from(asOf))
                .update();
    }

    public void recordObjection(UUID round, UUID seat, String objection, Instant at) {
        jdbc.sql("UPDATE council_phoned_vote SET objection = ?, objected_at = ? WHERE round = ? AND seat = ?")
                .params(objection, Timestamp.from(at), round, seat)
                .update();
    }

    /** Turns the phone votes into ballots, dated when they were given. The round is locked and about to close. */
    public void count(Round round) {
        if (round.call().inSession()) {
            return;
        }
        for (PhonedVote vote : of(round.id())) {
            if (round.seat(vote.seat()).awaits(vote.person()) && vote.objection() == null) {
                Round.Cast cast = round.cast(
                        vote.person(),
                        new BallotContent(vote.vote(), vote.grounds(), List.of()).withSteps(vote.steps()),
                        Way.PHONE,
                        vote.at());
                Ballot ballot = Objects.requireNonNull(cast.seat().ballot());
                writer.put(round, cast.seat(), ballot);
                auditLog.phoned(round, cast, ballot);
            }
        }
    }
}
