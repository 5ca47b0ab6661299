package org.hito.council.condition;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.hito.council.round.ConditionStatus;
import org.hito.council.round.RoundClosed;
import org.hito.council.rule.Outcome;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.event.InitiativeHeld;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Updates the open conditions of a council's approvals when their initiative changes status. A hold pauses them,
 * resuming postpones their due dates, and closing drops them.
 */
@Component
class InitiativeConditionsListener {

    private final ConditionTable table;
    private final ConditionProcess process;
    private final ConditionAuditWriter auditLog;
    private final Initiatives initiatives;
    private final Clock clock;

    InitiativeConditionsListener(
            ConditionTable table,
            ConditionProcess process,
            ConditionAuditWriter auditLog,
            Initiatives initiatives,
            Clock clock) {
        this.table = table;
        this.process = process;
        this.auditLog = auditLog;
        this.initiatives = initiatives;
        this.clock = clock;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeHeld event) {
        table.lockOutstanding(event.initiative()).forEach(it -> process.suspendTimers(it.id()));
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        for (TrackedCondition condition : table.lockOutstanding(event.initiative())) {
            if (condition.lapsed() != null) {
                continue;
            }
            LocalDate due = condition.due().plusDays(days(event.heldFor()));
            table.due(condition.id(), due);
            auditLog.moved(condition, due);
            process.dueMoved(condition.id(), due);
        }
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeWithdrawn event) {
        drop(event.initiative());
    }

    /** A rejected milestone closes the initiative, unless it operates already. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(RoundClosed event) {
        UUID initiative = event.item().initiative();
        if (event.outcome() == Outcome.REJECTED
                && event.item().kind() == ItemKind.MILESTONE
                && initiative != null
                && initiatives.status(initiative) != InitiativeStatus.OPERATING) {
            drop(initiative);
        }
    }

    private void drop(UUID initiative) {
        Instant now = clock.instant();
        for (TrackedCondition condition : table.lockOutstanding(initiative)) {
            table.settle(condition.id(), ConditionStatus.DROPPED, null, null, now);
            auditLog.dropped(condition, now);
            process.settled(condition.id());
        }
    }

    /** Rounds up to whole days. */
    private static long days(Duration heldFor) {
        return heldFor.plusDays(1).minusNanos(1).toDays();
    }
}
