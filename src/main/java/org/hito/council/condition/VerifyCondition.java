package org.hito.council.condition;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.round.ConditionStatus;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Verifies the evidence that a condition of a council's approval was met: accepts it, or sends it back with a reason.
 * The verifier must not be the person who submitted it.
 */
@Component
public class VerifyCondition {

    private final ConditionTable table;
    private final ConditionAccess access;
    private final ConditionAuditWriter auditLog;
    private final ConditionDates dates;
    private final LapseCleanup lapseCleanup;
    private final CurrentUser currentUser;
    private final Clock clock;

    VerifyCondition(
            ConditionTable table,
            ConditionAccess access,
            ConditionAuditWriter auditLog,
            ConditionDates dates,
            LapseCleanup lapseCleanup,
            CurrentUser currentUser,
            Clock clock) {
        this.table = table;
        this.access = access;
        this.auditLog = auditLog;
        this.dates = dates;
        this.lapseCleanup = lapseCleanup;
        this.currentUser = currentUser;
        this.clock = clock;
    }

    /** Returns the condition with its evidence; fails if the current user is recused. */
    public TrackedCondition toVerify(UUID id) {
        TrackedCondition condition = table.find(id).orElseThrow(() -> new NotFound("problem.condition-not-found"));
        access.mustNotBeRecused(condition);
        return condition;
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void accept(UUID id) {
        TrackedCondition condition = lockForVerification(id);
        Instant now = clock.instant();
        table.settle(id, ConditionStatus.MET, currentUser.person(), null, now);
        auditLog.met(condition, now);
        lapseCleanup.clear(condition);
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void sendBack(UUID id, String grounds) {
        TrackedCondition condition = lockForVerification(id);
        LocalDate due = dates.afterSentBack(condition);
        table.sentBack(id, grounds, due);
        auditLog.sentBack(condition, grounds, due);
    }

    private TrackedCondition lockForVerification(UUID id) {
        TrackedCondition condition = table.lock(id);
        TrackedCondition.Evidence evidence = condition.evidence();
        if (condition.status() != ConditionStatus.SHOWN || evidence == null) {
            throw new StateConflict("problem.condition-is." + condition.status());
        }
        if (evidence.by().equals(currentUser.person())) {
            throw new NotAllowed("problem.own-evidence");
        }
        access.mustNotBeRecused(condition);
        return condition;
    }
}
