package org.hito.council.condition;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.UUID;
import org.hito.council.round.ConditionStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Drops the outstanding conditions of a council's approval when they no longer apply: the council has decided again, or
 * the approved work has ended.
 */
@Component
public class DropObsoleteConditions {

    private final ConditionTable table;
    private final ConditionProcess process;
    private final ConditionAuditWriter auditLog;
    private final Clock clock;

    DropObsoleteConditions(ConditionTable table, ConditionProcess process, ConditionAuditWriter auditLog, Clock clock) {
        this.table = table;
        this.process = process;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Drops the lapsed conditions of these matters, because the body has decided again. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void dropLapsed(Collection<UUID> items) {
        table.lockOutstandingOf(items).stream()
                .filter(it -> it.lapsed() != null)
                .forEach(this::drop);
    }

    /** Drops all outstanding conditions of these matters, because their subject has ended. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void dropAll(Collection<UUID> items) {
        table.lockOutstandingOf(items).forEach(this::drop);
    }

    private void drop(TrackedCondition condition) {
        Instant now = clock.instant();
        table.settle(condition.id(), ConditionStatus.DROPPED, null, null, now);
        auditLog.overtaken(condition, now);
        process.settled(condition.id());
    }
}
