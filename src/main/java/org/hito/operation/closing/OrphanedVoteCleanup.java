package org.hito.operation.closing;

import java.util.List;
import java.util.UUID;
import org.hito.council.round.RoundProcess;
import org.hito.council.round.lifecycle.InitiativeRoundUpdater;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.scheduling.UpgradeStep;
import org.springframework.stereotype.Component;

/** Ends votes that earlier releases left open after their initiative closed. Nobody could complete their tasks. */
@Component
record OrphanedVoteCleanup(RoundProcess process, InitiativeRoundUpdater rounds, Initiatives initiatives)
        implements UpgradeStep {

    @Override
    public int number() {
        return 3;
    }

    @Override
    public List<Work> find() {
        List<UUID> closed = initiatives.statuses(process.initiativesWithOpenTasks()).entrySet().stream()
                .filter(it -> it.getValue() == InitiativeStatus.CLOSED)
                .map(it -> it.getKey())
                .toList();
        return Work.perInitiative(closed, rounds::end);
    }
}
