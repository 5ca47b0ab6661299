package org.hito.council.round.ballot;

import java.util.Objects;
import java.util.UUID;
import org.hito.council.item.Item;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.BallotCast;
import org.hito.council.round.BallotContent;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundContextLoader;
import org.hito.council.round.RoundPermissions;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.consent.Consent;
import org.hito.council.round.lifecycle.EndRound;
import org.hito.council.rule.Vote;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Casts or changes the ballot of the current user's seat, and closes the round once its outcome is certain. The round is
 * locked first, so its ballots are processed one at a time.
 */
@Component
public class CastBallot {

    private final RoundTable rounds;
    private final RoundWriter writer;
    private final EndRound endRound;
    private final Consent consent;
    private final RoundProcess process;
    private final RoundAccess access;
    private final SessionLookup session;
    private final CouncilAuditWriter auditLog;
    private final ApplicationEventPublisher events;
    private final RoundContextLoader contextLoader;

    CastBallot(
            RoundTable rounds,
            RoundWriter writer,
            EndRound endRound,
            Consent consent,
            RoundProcess process,
            RoundAccess access,
            SessionLookup session,
            CouncilAuditWriter auditLog,
            ApplicationEventPublisher events,
            RoundContextLoader contextLoader) {
        this.rounds = rounds;
        this.writer = writer;
        this.endRound = endRound;
        this.consent = consent;
        this.process = process;
        this.access = access;
        this.session = session;
        this.auditLog = auditLog;
        this.events = events;
        this.contextLoader = contextLoader;
    }

    /** Whether the current user may vote now. At a session the user must also be present, which is checked last. */
    public Permission permission(RoundContext context) {
        Round round = context.round();
        RoundPermissions reader = context.reader();
        UUID person = reader.person();
        Permission permission =
                reader.whileInitiativeActive(round, round.rights().votingPermission(person, reader.now()));
        return permission.unless(
                permission.isGranted()
                        && round.call().inSession()
                        && !session.isPresent(
                                round.id(), round.seatFor(person).orElseThrow().seat(), person),
                () -> new StateConflict("problem.not-at-the-session"));
    }

    /** Locks the round, checks the permission and casts the ballot. */
    @Transactional
    public void execute(UUID round, BallotContent ballotContent) {
        onRound(permitted(access.lock(round)), ballotContent);
    }

    /** The caller has locked the round and checked the permission. A first ballot also completes the seat's task. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void onRound(RoundContext context, BallotContent ballotContent) {
        Round locked = context.round();
        Round.Cast cast = cast(context, ballotContent);
        if (cast.first()) {
            process.seatDone(locked.item().id(), cast.seat().seat());
        } else if (!locked.open()) {
            process.roundClosed(locked.item().id());
        }
    }

    /** Casts a ballot from a seat's task, which the caller completes. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void byTask(UUID item, BallotContent ballotContent) {
        cast(
                permitted(rounds.lockLast(item).orElseThrow(() -> new NotFound("problem.round-not-found"))),
                ballotContent);
    }

    private RoundContext permitted(Round locked) {
        RoundContext context = contextLoader.context(locked);
        permission(context).require();
        return context;
    }

    private Round.Cast cast(RoundContext context, BallotContent ballotContent) {
        Round round = context.round();
        RoundPermissions reader = context.reader();
        Round.Cast cast = round.cast(reader.person(), ballotContent, Way.OWN, reader.now());
        access.requireNoConflictInMarks(reader.person(), round.item(), ballotContent);
        if (round.secret()) {
            writer.putInSecret(round, cast.seat(), ballotContent, reader.now());
            if (cast.first()) {
                auditLog.castInSecret(round, cast.seat(), reader.now());
                publishBallotCast(round, cast.seat());
            }
            endRound.closeIfSettled(round, reader.now());
        } else if (cast.changed()) {
            Ballot ballot = Objects.requireNonNull(cast.seat().ballot());
            writer.put(round, cast.seat(), ballot);
            auditLog.cast(round, cast, ballot);
            publishBallotCast(round, cast.seat());
            if (round.consentUntil() != null && ballotContent.vote() != Vote.APPROVE) {
                consent.recordObjection(round, cast.seat());
            }
            endRound.closeIfSettled(round, reader.now());
        }
        return cast;
    }

    private void publishBallotCast(Round round, RollSeat seat) {
        Item item = round.item();
        events.publishEvent(new BallotCast(
                round.id(), item.id(), item.initiative(), seat.seat(), round.phoneVotersOf(seat.seat())));
    }

    /** Whether the vote is secret, in which case no form input may be stored apart from the sealed ballot. */
    public boolean isSecret(UUID item) {
        return rounds.isSecret(item);
    }
}
