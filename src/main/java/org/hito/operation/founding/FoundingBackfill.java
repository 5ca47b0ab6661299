package org.hito.operation.founding;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.workflow.task.TaskOperations;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * At startup, opens the tasks to set up the advisory council, director and working groups, once, for initiatives that were
 * formalised before Hito had these tasks.
 */
@Component
class FoundingBackfill {

    private final Initiatives initiatives;
    private final Foundings foundings;
    private final OpenFoundings open;
    private final TaskOperations tasks;
    private final TransactionTemplate transaction;
    private final JobItems items;

    FoundingBackfill(
            Initiatives initiatives,
            Foundings foundings,
            OpenFoundings open,
            TaskOperations tasks,
            TransactionTemplate transaction,
            JobItems items) {
        this.initiatives = initiatives;
        this.foundings = foundings;
        this.open = open;
        this.tasks = tasks;
        this.transaction = transaction;
        this.items = items;
    }

    @EventListener
    void ready(ApplicationReadyEvent event) {
        begin();
    }

    void begin() {
        Set<UUID> known = foundings.initiatives();
        List<UUID> without = initiatives.formalised().stream()
                .filter(it -> !known.contains(it))
                .toList();
        items.forEach("foundings", without, JobItem::ofInitiative, this::begin);
    }

    private void begin(UUID initiative) {

        open.execute(initiative);
        if (initiatives.status(initiative) == InitiativeStatus.ON_HOLD) {
            tasks.hold(initiative, true);
        }
    }
}
