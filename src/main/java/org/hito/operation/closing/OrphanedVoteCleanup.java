package org.hito.operation.closing;

import java.util.List;
import java.util.UUID;
import org.hito.council.round.InitiativeRoundUpdater;
import org.hito.council.round.RoundProcess;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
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
    private final CurrentUser currentUser;
    private final TransactionTemplate transaction;

    OrphanedVoteCleanup(
            RoundProcess process,
            InitiativeRoundUpdater rounds,
            Initiatives initiatives,
            CurrentUser currentUser,
            TransactionTemplate transaction) {
        this.process = process;
        this.rounds = rounds;
        this.initiatives = initiatives;
        this.currentUser = currentUser;
        this.transaction = transaction;
    }

    @EventListener(ApplicationReadyEvent.class)
    void end() {
        List<UUID> over = initiatives.statuses(process.initiativesWithOpenTasks()).entrySet().stream()
                .filter(it -> it.getValue() == InitiativeStatus.CLOSED)
                .map(it -> it.getKey())
                .toList();
        if (!over.isEmpty()) {
            currentUser.as(ActingUser.PROCESS, () -> {
                over.forEach(it -> transaction.executeWithoutResult(status -> rounds.end(it)));
                return over;
            });
        }
    }
}
