package org.hito.council.condition;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * The person responsible for a condition of a council's approval submits evidence that it was met, possibly after the
 * due date.
 */
@Component
public class SubmitConditionEvidence {

    private final ConditionTable table;
    private final ConditionAuditWriter auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;

    SubmitConditionEvidence(ConditionTable table, ConditionAuditWriter auditLog, CurrentUser currentUser, Clock clock) {
        this.table = table;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** @param documents ids of the evidence files */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID id, String text, List<String> documents) {
        TrackedCondition condition = table.lock(id);
        if (!condition.toBeMet()) {
            throw new StateConflict("problem.condition-is." + condition.status());
        }
        TrackedCondition.Evidence evidence =
                new TrackedCondition.Evidence(text, List.copyOf(documents), currentUser.person(), clock.instant());
        table.shown(id, evidence);
        auditLog.shown(condition, evidence);
    }
}
