package org.hito.council.round.lifecycle;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.command.Redirect;
import org.hito.council.round.EndedBy;
import org.hito.council.round.Round;
import org.hito.council.round.RoundContext;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.RoundTable;
import org.hito.council.round.consent.Consent;
import org.hito.council.rule.Outcome;
import org.hito.initiative.Initiatives;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The command that closes a council vote with the ballots cast so far. The chair may close it early, unless it is
 * secret and a ballot is missing, or a member has not been told of her phone vote.
 * The BPMN process closes it at the deadline. Without a quorum nothing is decided, and the matter
 * is put to the vote again.
 */
@CommandRoute(
        name = "close-round",
        summary = "Close a round with its current count",
        page = "/rounds/{id}/close",
        operation = "round_close",
        optionalBody = true,
        may = "close",
        notice = "council.round.closed-notice")
@Irreversible("confirm.close-vote")
public class CloseRound implements InputCommand<RoundContext, ReasonRequest, None> {

    /** How a round ended, as the gateway of the process reads it. */
    public enum Ending {
        DECIDED,
        HELD,
        LAPSED,
        NOBODY_LEFT
    }

    /** @param outcome null unless decided */
    public record Ended(Ending ending, @Nullable Outcome outcome) {}

    private final RoundTable rounds;
    private final EndRound endRound;
    private final Consent consent;
    private final RoundProcess process;
    private final Clock clock;
    private final Initiatives initiatives;

    CloseRound(
            RoundTable rounds,
            EndRound endRound,
            Consent consent,
            RoundProcess process,
            Clock clock,
            Initiatives initiatives) {
        this.rounds = rounds;
        this.endRound = endRound;
        this.consent = consent;
        this.process = process;
        this.clock = clock;
        this.initiatives = initiatives;
    }

    @Override
    public Permission permission(RoundContext context) {
        return context.asChair();
    }

    @Override
    public Permission precondition(RoundContext context) {
        Round round = context.round();
        return context.whileOpen()
                .unless(
                        round.secret() && !round.call().inSession(),
                        () -> new StateConflict("problem.secret-vote-runs"))
                .unless(
                        round.secret() && !round.allPresentVoted(),
                        () -> new StateConflict("problem.secret-votes-missing"))
                .unless(round.hasUntoldPhoneVote(), () -> new StateConflict("problem.phone-vote-untold"));
    }

    @Override
    public None execute(RoundContext context, ReasonRequest input, InputCheck check) {
        String grounds = check.optionalGrounds(input.grounds());
        check.validate();
        Round round = context.round();
        endRound.close(round, EndedBy.CHAIR, grounds, clock.instant());
        process.roundClosed(round.item().id());
        return None.NONE;
    }

    @Override
    public Redirect redirect(RoundContext context, None result, Redirect standard) {
        return ended(context.round()).outcome() == null ? standard.notice("council.round.lapsed-notice") : standard;
    }

    /** Closes a settled round that may have waited only for a phone vote. */
    @Transactional
    public void ifSettled(UUID id) {
        Round round = rounds.lock(id);
        UUID initiative = round.item().initiative();
        boolean running = round.open()
                && (initiative == null || initiatives.get(initiative).isActive());
        if (running && endRound.closeIfSettled(round, clock.instant())) {
            process.roundClosed(round.item().id());
        }
    }

    /** Called by the process: closes the round if it is still open, and returns how it ended. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Ended byProcess(UUID item) {
        Round round = rounds.lockLast(item).orElseThrow(() -> new NotFound("problem.round-not-found"));
        if (round.open()) {
            Instant now = clock.instant();
            EndedBy by = consent.recordSilentBallots(round, now)
                    ? EndedBy.CONSENT
                    : round.tally().uncast() == 0 ? EndedBy.SETTLED : EndedBy.DEADLINE;
            endRound.close(round, by, null, now);
        }
        return ended(round);
    }

    /** How a round that is no longer open ended. */
    public static Ended ended(Round round) {
        Round.End end = round.end();
        return switch (end.status()) {
            case CLOSED -> new Ended(Ending.DECIDED, end.outcome());
            case HELD -> new Ended(Ending.HELD, null);
            // Deployed models have no path for a recall, so it takes the path of a return, which leads back to the
            // team.
            case WITHDRAWN -> new Ended(Ending.DECIDED, Outcome.RETURNED);
            default -> new Ended(round.nobodyLeft() ? Ending.NOBODY_LEFT : Ending.LAPSED, null);
        };
    }
}
