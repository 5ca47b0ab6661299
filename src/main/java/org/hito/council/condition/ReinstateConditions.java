package org.hito.council.condition;

import java.time.Instant;
import java.util.Collection;
import java.util.Objects;
import java.util.UUID;
import org.hito.initiative.Initiatives;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Puts the conditions that a council attached to a project's approval back in force when the project is reopened. */
@Component
public class ReinstateConditions {

    private final ConditionTable table;
    private final ConditionProcess process;
    private final ConditionAuditWriter auditLog;
    private final Initiatives initiatives;

    ReinstateConditions(
            ConditionTable table, ConditionProcess process, ConditionAuditWriter auditLog, Initiatives initiatives) {
        this.table = table;
        this.process = process;
        this.auditLog = auditLog;
        this.initiatives = initiatives;
    }

    /** Each condition keeps its due date, and one that had lapsed is lapsed again. The current director becomes its owner. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void droppedSince(Collection<UUID> items, Instant since) {
        for (TrackedCondition condition : table.lockDropped(items, since)) {
            table.reinstate(condition.id());
            auditLog.reinstated(condition);
            UUID director = initiatives
                    .get(Objects.requireNonNull(condition.initiative()))
                    .directing();
            if (!director.equals(condition.owner())) {
                table.updateOwner(condition.id(), director);
                auditLog.reassigned(condition, director);
            }
            process.begin(condition.id(), condition.initiative());
        }
    }
}
