package org.hito.council.condition;

import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.round.Condition;
import org.hito.council.round.RoundClosed;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Starts the process that tracks each condition attached to a council's approval, in the transaction of that decision. */
@Component
class BeginFollowUp {

    private final ConditionTable table;
    private final ConditionProcess process;
    private final ConditionDates dates;
    private final ConditionAuditWriter auditLog;

    BeginFollowUp(ConditionTable table, ConditionProcess process, ConditionDates dates, ConditionAuditWriter auditLog) {
        this.table = table;
        this.process = process;
        this.dates = dates;
        this.auditLog = auditLog;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        for (Condition condition : event.conditions()) {
            UUID id = UUID.randomUUID();
            table.add(id, event.round(), event.item().id(), condition, event.at());
            LocalDate due = dates.withTimeToMeet(condition.due());
            if (!due.equals(condition.due())) {
                auditLog.movedAfterVote(table.lock(id), due);
                table.due(id, due);
            }
            process.begin(id, event.item().initiative());
        }
    }
}
