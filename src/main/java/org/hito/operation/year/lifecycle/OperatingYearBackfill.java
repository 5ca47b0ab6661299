package org.hito.operation.year.lifecycle;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.operation.year.BeginYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.workflow.task.TaskOperations;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** At startup, begins the current year for initiatives that were operating before Hito had operating years. */
@Component
class OperatingYearBackfill {

    private final Initiatives initiatives;
    private final OperatingYearRepository operatingYearRepository;
    private final BeginYear beginYear;
    private final YearLifecycleListener yearLifecycleListener;
    private final TaskOperations tasks;
    private final TransactionTemplate transaction;
    private final JobItems items;

    OperatingYearBackfill(
            Initiatives initiatives,
            OperatingYearRepository operatingYearRepository,
            BeginYear beginYear,
            YearLifecycleListener yearLifecycleListener,
            TaskOperations tasks,
            TransactionTemplate transaction,
            JobItems items) {
        this.initiatives = initiatives;
        this.operatingYearRepository = operatingYearRepository;
        this.beginYear = beginYear;
        this.yearLifecycleListener = yearLifecycleListener;
        this.tasks = tasks;
        this.transaction = transaction;
        this.items = items;
    }

    @EventListener
    void ready(ApplicationReadyEvent event) {
        Set<UUID> known = operatingYearRepository.initiatives();
        List<UUID> without = initiatives.operating().stream()
                .filter(it -> !known.contains(it))
                .toList();
        items.forEach("first-years", without, JobItem::ofInitiative, this::begin);
    }

    private void begin(UUID initiative) {
        beginYear.execute(initiative);
        if (initiatives.status(initiative) == InitiativeStatus.ON_HOLD) {
            yearLifecycleListener.pause(initiative);
            tasks.hold(initiative, true);
        }
    }
}
