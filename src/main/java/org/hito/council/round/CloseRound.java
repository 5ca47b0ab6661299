package org.hito.council.round;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.council.rule.Outcome;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Closes a round with the count as it stands: the chair at any time, the process at the deadline. */
@Component
public class CloseRound implements RoundAct {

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
    private final RoundAccess access;
    private final EndRound endRound;
    private final Consent consent;
    private final RoundToken token;
    private final RoundStandings standings;
    private final Clock clock;

    CloseRound(
            RoundTable rounds,
            RoundAccess access,
            EndRound endRound,
            Consent consent,
            RoundToken token,
            RoundStandings standings,
            Clock clock) {
        this.rounds = rounds;
        this.access = access;
        this.endRound = endRound;
        this.consent = consent;
        this.token = token;
        this.standings = standings;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "close";
    }

    @Override
    public Permission permission(Round round, RoundStanding reader) {
        return reader.asChair(round)
                .unless(round.secret() && !round.call().inSession(), () -> new StateMoved("problem.secret-vote-runs"));
    }

    /** By the chair; below the quorum the round lapses and the item is called again. */
    @Transactional
    public Ended byChair(UUID id, @Nullable String grounds) {
        Round round = access.lock(id);
        permission(round, standings.of(round)).require();
        endRound.close(round, EndedBy.CHAIR, grounds, clock.instant());
        token.roundClosed(round.item().id());
        return ended(round);
    }

    /** By the process: closes what is still open, and says how the round ended. */
    @Transactional(propagation = Propagation.MANDATORY)
    public Ended byProcess(UUID item) {
        Round round = rounds.lockLast(item).orElseThrow(() -> new NotFound("problem.round-not-found"));
        if (round.open()) {
            Instant now = clock.instant();
            EndedBy by = consent.given(round, now)
                    ? EndedBy.CONSENT
                    : round.tally().uncast() == 0 ? EndedBy.SETTLED : EndedBy.DEADLINE;
            endRound.close(round, by, null, now);
        }
        return ended(round);
    }

    private static Ended ended(Round round) {
        Round.End end = round.end();
        return switch (end.status()) {
            case CLOSED -> new Ended(Ending.DECIDED, end.outcome());
            case HELD -> new Ended(Ending.HELD, null);
            default -> new Ended(round.nobodyLeft() ? Ending.NOBODY_LEFT : Ending.LAPSED, null);
        };
    }
}
