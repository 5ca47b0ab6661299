package org.hito.operation.founding;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;

/** Opens the tasks to set up the advisory council, director and working groups of initiatives that were formalised before Hito had them. */
@Component
record FoundingBackfill(Initiatives initiatives, Foundings foundings, OpenFoundings open, TaskOperations tasks)
        implements UpgradeStep {

    @Override
    public int number() {
        return 2;
    }

    @Override
    public List<Work> find() {
        return Work.perInitiative(initiatives.formalised(), this::begin);
    }

    private void begin(UUID initiative) {
        if (foundings.of(initiative).isEmpty() && initiatives.formalised().contains(initiative)) {
            open.execute(initiative);
            if (initiatives.status(initiative) == InitiativeStatus.ON_HOLD) {
                tasks.hold(initiative, true);
            }
        }
    }
}
