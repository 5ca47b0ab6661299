package org.hito.operation.year.lifecycle;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.initiative.event.InitiativeHeld;
import org.hito.initiative.event.InitiativeImportCorrected;
import org.hito.initiative.event.InitiativeOperating;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.operation.OperationAuditEvents;
import org.hito.operation.year.BeginYear;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.YearAuditWriter;
import org.hito.operation.year.YearModel;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Begins, pauses, resumes and ends an initiative's open years when the initiative's status changes. */
@Component
class YearLifecycleListener {

    private final OperatingYearRepository operatingYearRepository;
    private final BeginYear beginYear;
    private final Processes processes;
    private final AuditLog auditLog;
    private final Clock clock;

    YearLifecycleListener(
            OperatingYearRepository operatingYearRepository,
            BeginYear beginYear,
            Processes processes,
            AuditLog auditLog,
            Clock clock) {
        this.operatingYearRepository = operatingYearRepository;
        this.beginYear = beginYear;
        this.processes = processes;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeOperating event) {
        beginYear.execute(event.initiative());
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeHeld event) {
        pause(event.initiative());
    }

    /** Suspends the year's votes and consultations. Its own tasks pause in the task list with the initiative's other tasks. */
    @Transactional(propagation = Propagation.MANDATORY)
    void pause(UUID initiative) {
        operatingYearRepository.open(initiative).forEach(open -> {
            String key = open.id().toString();
            operatingYearRepository.change(open.id(), it -> it.withPaused(true));
            processes.suspendBelow(YearModel.ID, key);
            processes.sendMessage("initiative.held", YearModel.ID, key, Map.of());
        });
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        operatingYearRepository.open(event.initiative()).stream()
                .filter(OperatingYear::rests)
                .forEach(open -> {
                    String key = open.id().toString();
                    operatingYearRepository.change(open.id(), it -> it.withPaused(false));
                    processes.activateBelow(YearModel.ID, key);
                    processes.sendMessage("initiative.resumed", YearModel.ID, key, Map.of());
                });
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeWithdrawn event) {
        end(event.initiative());
    }

    /** Ends the year, because the corrected initiative is not operating yet. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeImportCorrected event) {
        end(event.initiative());
    }

    private void end(UUID initiative) {
        operatingYearRepository.open(initiative).forEach(it -> {
            auditLog.record(YearAuditWriter.withState(
                    operatingYearRepository.change(it.id(), operatingYear -> operatingYear.closed(clock.instant())),
                    OperationAuditEvents.YEAR_ENDED));
            processes.sendMessage("initiative.withdrawn", YearModel.ID, it.id().toString(), Map.of());
        });
    }
}
