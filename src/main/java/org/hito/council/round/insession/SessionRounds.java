package org.hito.council.round.insession;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.BallotCast;
import org.hito.council.round.BallotContent;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.EndedBy;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.consent.Consent;
import org.hito.council.round.lifecycle.EndRound;
import org.hito.council.rule.Tally;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Opens and counts the votes of a council session, and records shows of hands. Each agenda item has one voting round
 * among the members present, who vote on their devices or by hand. The caller has locked the session and checked the
 * permission.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
public class SessionRounds {

    private final RoundTable rounds;
    private final RoundWriter writer;
    private final RoundAccess access;
    private final EndRound endRound;
    private final Consent consent;
    private final RoundProcess process;
    private final CouncilAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    SessionRounds(
            RoundTable rounds,
            RoundWriter writer,
            RoundAccess access,
            EndRound endRound,
            Consent consent,
            RoundProcess process,
            CouncilAuditWriter auditLog,
            ApplicationEventPublisher events,
            Clock clock) {
        this.rounds = rounds;
        this.writer = writer;
        this.access = access;
        this.endRound = endRound;
        this.consent = consent;
        this.process = process;
        this.auditLog = auditLog;
        this.events = events;
        this.clock = clock;
    }

    /** Fails if the matter cannot be opened now, and locks it against other changes. */
    public void mustWait(UUID itemId) {
        Item item = rounds.item(itemId).orElseThrow(() -> new NotFound("problem.item-not-found"));
        Optional<Round> before = rounds.lockLast(itemId);
        access.requireActiveInitiative(item);
        if (before.filter(round -> !round.held()).isPresent()) {
            throw new StateConflict("problem.item-not-waiting");
        }
    }

    /**
     * Opens a round on a matter that {@link #mustWait waits}. If too few seats are present for a quorum, the round ends at
     * once and the matter stays pending.
     *
     * @param sitting the person now present for each seat
     */
    public Round open(UUID itemId, Map<UUID, UUID> sitting) {
        Item item = rounds.item(itemId).orElseThrow();
        if (rounds.last(itemId).isEmpty()) {
            process.begin(itemId, item.initiative());
        } else if (!process.roundResumed(itemId)) {
            throw new StateConflict("problem.item-not-waiting");
        }
        Round round = rounds.lockLast(itemId).orElseThrow();
        if (round.open()) {
            round.recordAttendance(sitting);
            writer.attend(round);
            auditLog.attended(round);
            Tally tally = round.tally();
            if (tally.present() < tally.quorumNeeded()) {
                endRound.close(round, EndedBy.SESSION, null, now());
                process.roundClosed(itemId);
            }
        }
        return round;
    }

    public Round lock(UUID round) {
        return rounds.lock(round);
    }

    /** Counts the votes; without a quorum the matter stays pending. */
    public void count(UUID id) {
        Round round = rounds.lock(id);
        access.requireActiveInitiative(round.item());
        if (round.consentUntil() != null && !round.isOver(now())) {
            throw new StateConflict("problem.consent-open");
        }
        EndedBy by = consent.recordSilentBallots(round, now()) ? EndedBy.CONSENT : EndedBy.SESSION;
        endRound.close(round, by, null, now());
        process.roundClosed(round.item().id());
    }

    /** Records a person's vote by show of hands. The seat's task stays open, so that its holder can still vote differently. */
    public void showHand(UUID id, UUID person, BallotContent ballotContent) {
        Round round = rounds.lock(id);
        access.requireActiveInitiative(round.item());
        if (round.secret()) {
            throw new StateConflict("problem.secret-vote");
        }
        Round.Cast cast = round.cast(person, ballotContent, Way.HAND, now());
        access.requireNoConflictInMarks(person, round.item(), ballotContent);
        if (cast.changed()) {
            Ballot ballot = Objects.requireNonNull(cast.seat().ballot());
            writer.put(round, cast.seat(), ballot);
            auditLog.castByHand(round, cast, ballot);
            Item item = round.item();
            events.publishEvent(new BallotCast(
                    round.id(), item.id(), item.initiative(), cast.seat().seat(), List.of()));
        }
    }

    private Instant now() {
        return clock.instant();
    }
}
