package org.hito.council.round;

import java.util.UUID;
import org.hito.platform.NotFound;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records the chair's or secretary's explanation of what changed after a round had no eligible voters left. The process then
 * opens a new round.
 */
@Component
public class CallAgain {

    private final RoundTable rounds;
    private final CouncilAuditWriter auditLog;

    CallAgain(RoundTable rounds, CouncilAuditWriter auditLog) {
        this.rounds = rounds;
        this.auditLog = auditLog;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID item, String situation, String grounds) {
        Round round = rounds.lockLast(item).orElseThrow(() -> new NotFound("problem.round-not-found"));
        auditLog.calledAgain(round, situation, grounds);
    }
}
