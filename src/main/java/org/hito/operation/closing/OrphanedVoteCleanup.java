package org.hito.operation.closing;

import java.util.List;
import java.util.UUID;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.lifecycle.InitiativeRoundUpdater;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** At startup, ends votes that earlier releases left open after their initiative closed. Nobody could complete their tasks. */
@Component
class OrphanedVoteCleanup {

    private final RoundProcess process;
    private final InitiativeRoundUpdater rounds;
    private final Initiatives initiatives;
    private final TransactionTemplate transaction;
    private final JobItems items;

    OrphanedVoteCleanup(
            RoundProcess process,
            InitiativeRoundUpdater rounds,
            Initiatives initiatives,
            TransactionTemplate transaction,
            JobItems items) {
        this.process = process;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.transaction = transaction;
        this.items = items;
    }

    @EventListener(ApplicationReadyEvent.class)
    void end() {
        List<UUID> over = initiatives.statuses(process.initiativesWithOpenTasks()).entrySet().stream()
                .filter(it -> it.getValue() == InitiativeStatus.CLOSED)
                .map(it -> it.getKey())
                .toList();
        items.forEach("orphaned-votes", over, JobItem::ofInitiative, rounds::end);
    }
}
