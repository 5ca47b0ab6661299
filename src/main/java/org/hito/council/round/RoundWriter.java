package org.hito.council.round;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.secrecy.SealedVotes;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Writes changes to matters, rounds and ballots, updating only what changed. */
@Component
public class RoundWriter {

    private final JdbcTemplate jdbc;
    private final JsonMapper json;
    private final SealedVotes sealed;
    private final InitiativeLocks locks;

    RoundWriter(JdbcTemplate jdbc, JsonMapper json, SealedVotes sealed, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.json = json;
        this.sealed = sealed;
        this.locks = locks;
    }

    /** @param onlyInSession whether it may be decided only in a session */
    public void add(Item item, boolean onlyInSession) {
        locks.rememberOwner(item.id(), item.initiative());
        jdbc.update(
                """
                INSERT INTO council_item
                  (id, body, kind, type, subject, initiative, phase, project, submission, title, text, papers, parties, submitter, submitted_at,
                   supersedes, choice, secret, only_in_session)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                """,
                item.id(),
                item.body(),
                item.kind().name(),
                item.type().name(),
                item.subject(),
                item.initiative(),
                name(item.phase()),
                item.project(),
                item.submission(),
                item.title(),
                item.text(),
                json.writeValueAsString(item.papers()),
                json.writeValueAsString(item.parties()),
                item.submitter(),
                Timestamp.from(item.submittedAt()),
                item.supersedes(),
                item.choice() == null ? null : json.writeValueAsString(item.choice()),
                item.secret(),
                onlyInSession);
    }

    public void add(Round round) {
        jdbc.update(
                """
                INSERT INTO council_round
                  (id, item, number, status, rule, rule_version, in_session, second_call, text, opened_at, deadline, secret)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                """,
                round.id(),
                round.item().id(),
                round.number(),
                round.end().status().name(),
                json.writeValueAsString(round.rule()),
                round.ruleVersion(),
                round.call().inSession(),
                round.isSecondCall(),
                round.text(),
                Timestamp.from(round.openedAt()),
                Timestamp.from(round.deadline()),
                round.secret());
        jdbc.batchUpdate(
                """
                INSERT INTO council_round_seat
                  (round, seat, ordinal, position, institution, sector, holder, substitute, attending, interested,
                   recusal, recused_at, grounds)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                """,
                round.roll().stream()
                        .map(seat -> new @Nullable Object[] {
                            round.id(),
                            seat.seat(),
                            seat.ordinal(),
                            seat.position().name(),
                            seat.institution(),
                            seat.sector().name(),
                            seat.holder(),
                            seat.substitute(),
                            seat.attending(),
                            seat.interested(),
                            seat.recusal() == null
                                    ? null
                                    : seat.recusal().kind().name(),
                            seat.recusal() == null
                                    ? null
                                    : Timestamp.from(seat.recusal().at()),
                            seat.recusal() == null ? null : seat.recusal().grounds()
                        })
                        .toList());
    }

    public void put(Round round, RollSeat seat, Ballot ballot) {
        jdbc.update(
                """
                INSERT INTO council_ballot
                  (round, seat, person, vote, grounds, conditions, chosen, steps, way, cast_at, changed_at, withdrawn_at)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
                ON CONFLICT (round, seat) DO UPDATE SET
                  person = EXCLUDED.person, vote = EXCLUDED.vote, grounds = EXCLUDED.grounds,
                  conditions = EXCLUDED.conditions, chosen = EXCLUDED.chosen, steps = EXCLUDED.steps, way = EXCLUDED.way, changed_at = EXCLUDED.changed_at,
                  withdrawn_at = EXCLUDED.withdrawn_at
                """,
                round.id(),
                seat.seat(),
                ballot.person(),
                ballot.vote().name(),
                ballot.grounds(),
                json.writeValueAsString(ballot.conditions()),
                json.writeValueAsString(ballot.chosen()),
                Rows.jsonOrNull(ballot.steps()),
                name(ballot.way()),
                Timestamp.from(ballot.castAt()),
                timestamp(ballot.changedAt()),
                timestamp(ballot.withdrawnAt()));
    }

    /** Stores a secret ballot. Only the seat and the voter are stored in clear text; changing the vote leaves no trace. */
    public void putInSecret(Round round, RollSeat seat, BallotContent ballotContent, Instant now) {
        jdbc.update("""
                INSERT INTO council_ballot (round, seat, person, conditions, cast_at) VALUES (?, ?, ?, '[]', ?)
                ON CONFLICT (round, seat) DO NOTHING
                """, round.id(), seat.seat(), seat.voter(), Timestamp.from(now));
        sealed.put(round.id(), seat.seat(), json.writeValueAsString(ballotContent));
    }

    /** Decrypts the secret ballots and returns them in random order, without the unreadable ones. */
    public List<BallotContent> open(Round round) {
        return sealed.open(round.id()).stream()
                .map(it -> json.readValue(it, BallotContent.class))
                .toList();
    }

    /** Withdraws the ballots of a secret vote that can no longer be decrypted. */
    public void withdrawSecretBallots(Round round, Instant now) {
        jdbc.update(
                "UPDATE council_ballot SET withdrawn_at = ? WHERE round = ? AND vote IS NULL",
                Timestamp.from(now),
                round.id());
    }

    public void recuse(Round round, RollSeat seat, RollSeat.Recusal recusal) {
        jdbc.update(
                "UPDATE council_round_seat SET recusal = ?, recused_at = ?, grounds = ? WHERE round = ? AND seat = ?",
                recusal.kind().name(),
                Timestamp.from(recusal.at()),
                recusal.grounds(),
                round.id(),
                seat.seat());
        if (seat.ballot() != null) {
            put(round, seat, seat.ballot());
        } else if (round.secret()) {
            sealed.remove(round.id(), seat.seat());
        }
    }

    /** Removes the person as a substitute in this round. A ballot already cast remains valid. */
    public void withoutSubstitute(Round round, UUID person) {
        round.roll().stream()
                .filter(it -> person.equals(it.substitute()) && !it.votedBySubstitute())
                .forEach(it -> round.replaceSeat(it.withoutSubstitute()));
        jdbc.update("""
                UPDATE council_round_seat s SET substitute = NULL WHERE round = ? AND substitute = ?
                  AND NOT EXISTS (SELECT 1 FROM council_ballot b WHERE b.round = s.round AND b.seat = s.seat AND b.person = s.substitute)
                """, round.id(), person);
    }

    public void reassignSeat(Round round, RollSeat seat) {
        jdbc.update(
                "UPDATE council_round_seat SET holder = ?, substitute = ?, first_holder = ?, vacated = ? WHERE round = ? AND seat = ?",
                seat.holder(),
                seat.substitute(),
                seat.firstHolder(),
                seat.vacated(),
                round.id(),
                seat.seat());
    }

    public void withdrawOptions(Round round) {
        jdbc.update(
                "UPDATE council_round SET withdrawn_options = ? WHERE id = ?",
                json.writeValueAsString(round.withdrawnOptions()),
                round.id());
    }

    public void attend(Round round) {
        jdbc.batchUpdate(
                "UPDATE council_round_seat SET attending = ? WHERE round = ? AND seat = ?",
                round.roll().stream()
                        .map(seat -> new Object[] {seat.attending(), round.id(), seat.seat()})
                        .toList());
    }

    public void add(Round round, RollSeat seat, RecusalClaim claim) {
        jdbc.update(
                """
                INSERT INTO council_recusal_claim (id, round, seat, claimed_by, grounds, claimed_at)
                VALUES (?, ?, ?, ?, ?, ?)
                """,
                claim.id(),
                round.id(),
                seat.seat(),
                claim.claimedBy(),
                claim.grounds(),
                Timestamp.from(claim.at()));
    }

    public void rule(RecusalClaim claim, RecusalClaim.Ruling ruling) {
        jdbc.update(
                "UPDATE council_recusal_claim SET upheld = ?, ruled_by = ?, reasons = ?, ruled_at = ? WHERE id = ?",
                ruling.upheld(),
                ruling.by(),
                ruling.reasons(),
                Timestamp.from(ruling.at()),
                claim.id());
    }

    /**
     * Stores how the round ended, with its count at that time. For a secret vote it stores nothing that would reveal who
     * voted what.
     */
    public void end(Round round) {
        Round.End end = round.end();
        jdbc.update(
                """
                UPDATE council_round SET status = ?, closed_at = ?, ended_by = ?, outcome = ?, grounds = ?,
                  adjourned_until = ?, resumed_at = ?, tally = ?, secret_votes = ?, secret_grounds = ?, secret_steps = ? WHERE id = ?
                """,
                end.status().name(),
                timestamp(end.at()),
                name(end.by()),
                name(end.outcome()),
                end.grounds(),
                end.until(),
                timestamp(end.resumedAt()),
                json.writeValueAsString(round.tally()),
                round.secretVotes() == null ? null : json.writeValueAsString(round.secretVotes()),
                round.secretVotes() == null ? null : json.writeValueAsString(round.secretGrounds()),
                Rows.jsonOrNull(round.secretSteps()),
                round.id());
        if (round.secret()) {
            sealed.destroy(round.id());
        }
    }

    public void consent(UUID round, @Nullable Instant until) {
        jdbc.update("UPDATE council_round SET consent_until = ? WHERE id = ?", timestamp(until), round);
    }

    public void moveDeadline(UUID round, Instant deadline) {
        jdbc.update("UPDATE council_round SET deadline = ? WHERE id = ?", Timestamp.from(deadline), round);
    }

    private static @Nullable String name(@Nullable Enum<?> constant) {
        return constant == null ? null : constant.name();
    }

    private static @Nullable Timestamp timestamp(@Nullable Instant at) {
        return at == null ? null : Timestamp.from(at);
    }
}
