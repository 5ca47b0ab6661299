package org.hito.council.round.roll;

import java.util.List;
import org.hito.council.round.CouncilAuditWriter;
import org.hito.council.round.Round;
import org.hito.council.round.RoundWriter;
import org.springframework.stereotype.Component;

/**
 * Removes candidates who are no longer eligible from the ballot of an open council election. They cannot return in the
 * same voting round.
 */
@Component
public class WithdrawCandidates {

    private final EligibleOptions candidates;
    private final RoundWriter writer;
    private final CouncilAuditWriter auditLog;

    WithdrawCandidates(EligibleOptions candidates, RoundWriter writer, CouncilAuditWriter auditLog) {
        this.candidates = candidates;
        this.writer = writer;
        this.auditLog = auditLog;
    }

    /** The caller has locked the open round. Returns whether anybody was withdrawn. */
    public boolean withdrawIneligible(Round round) {
        List<Integer> leaving = candidates.ineligible(round.item()).stream()
                .filter(it -> !round.withdrawnOptions().contains(it))
                .toList();
        if (leaving.isEmpty()) {
            return false;
        }
        round.withdrawOptions(leaving);
        writer.withdrawOptions(round);
        auditLog.candidatesWithdrawn(round, leaving);
        return true;
    }
}
