package org.hito.council.round.lifecycle;

import java.util.UUID;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundTable;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Logs why a council vote can be repeated after it ended because no member was eligible to vote. The chair or secretary
 * explains what has changed, and the BPMN process then opens a new vote.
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
