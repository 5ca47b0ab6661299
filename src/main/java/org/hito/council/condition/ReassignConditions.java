package org.hito.council.condition;

import java.util.UUID;
import org.hito.initiative.team.SuccessorFinder;
import org.hito.initiative.team.TeamChanged;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reassigns the open conditions of a council's approvals to the successor when the director or team member who has to
 * meet them leaves the initiative.
 */
@Component
public class ReassignConditions {

    private final ConditionTable table;
    private final ConditionProcess process;
    private final ConditionAuditWriter auditLog;
    private final SuccessorFinder successorFinder;

    ReassignConditions(
            ConditionTable table,
            ConditionProcess process,
            ConditionAuditWriter auditLog,
            SuccessorFinder successorFinder) {
        this.table = table;
        this.process = process;
        this.auditLog = auditLog;
        this.successorFinder = successorFinder;
    }

    /** The open conditions of a person who leaves the team go to their successor. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(TeamChanged change) {
        successorFinder
                .in(change.initiative(), change.successor(), role -> true)
                .filter(it -> !it.remaining().contains(change.person()))
                .ifPresent(it -> execute(change.initiative(), change.person(), it.person()));
    }

    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(UUID initiative, UUID from, UUID to) {
        table.lockOutstanding(initiative).stream()
                .filter(it -> it.owner().equals(from))
                .forEach(it -> {
                    table.updateOwner(it.id(), to);
                    auditLog.reassigned(it, to);
                    process.reassign(it.id(), from, to);
                });
    }
}
