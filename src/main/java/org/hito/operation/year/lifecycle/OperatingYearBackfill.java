package org.hito.operation.year.lifecycle;

import java.util.List;
import java.util.UUID;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.BeginYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.platform.scheduling.UpgradeStep;
import org.hito.workflow.task.TaskOperations;
import org.springframework.stereotype.Component;

/** Begins the current year for initiatives that were operating before Hito had operating years. */
@Component
record OperatingYearBackfill(
        Initiatives initiatives,
        OperatingYearRepository years,
        BeginYear beginYear,
        YearLifecycleListener lifecycle,
        TaskOperations tasks)
        implements UpgradeStep {

    @Override
    public int number() {
        return 1;
    }

    @Override
    public List<Work> find() {
        return Work.perInitiative(initiatives.operating(), this::begin);
    }

    private void begin(UUID initiative) {
        if (years.of(initiative).isEmpty() && initiatives.operating().contains(initiative)) {
            beginYear.execute(initiative);
            if (initiatives.status(initiative) == InitiativeStatus.ON_HOLD) {
                lifecycle.pause(initiative);
                tasks.hold(initiative, true);
            }
        }
    }
}
