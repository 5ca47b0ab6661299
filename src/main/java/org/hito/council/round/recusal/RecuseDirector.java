package org.hito.council.round.recusal;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RollSeat;
import org.hito.council.round.Round;
import org.hito.council.round.RoundWriter;
import org.hito.council.round.lifecycle.InitiativeRoundUpdater;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Excludes an initiative's new director from the open council votes on that initiative, because nobody votes on their
 * own matter.
 */
@Component
public class RecuseDirector {

    private final InitiativeRoundUpdater rounds;
    private final RoundWriter writer;
    private final RecusalFollowUp recusalFollowUp;
    private final CouncilAuditWriter auditLog;
    private final Clock clock;

    RecuseDirector(
            InitiativeRoundUpdater rounds,
            RoundWriter writer,
            RecusalFollowUp recusalFollowUp,
            CouncilAuditWriter auditLog,
            Clock clock) {
        this.rounds = rounds;
        this.writer = writer;
        this.recusalFollowUp = recusalFollowUp;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Locks the open rounds of the initiative. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative, UUID person) {
        for (Round round : rounds.lockOpen(initiative)) {
            writer.withoutSubstitute(round, person);
            round.seatOf(person).filter(RollSeat::mayVote).ifPresent(seat -> recuse(round, seat));
        }
    }

    private void recuse(Round round, RollSeat seat) {
        Instant now = clock.instant();
        RollSeat.Recusal recusal = new RollSeat.Recusal(RecusalKind.OWN_ITEM, null, now);
        RollSeat recused = round.replaceSeat(seat.recused(recusal));
        writer.recuse(round, recused, recusal);
        auditLog.recused(round, recused, recusal);
        recusalFollowUp.afterRecusal(round, recused, now);
    }
}
