package org.hito.operation.year;

import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.initiative.InitiativeHeld;
import org.hito.initiative.InitiativeOperating;
import org.hito.initiative.InitiativeImportCorrected;
import org.hito.initiative.InitiativeResumed;
import org.hito.initiative.InitiativeWithdrawn;
import org.hito.workflow.engine.Processes;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Begins, pauses, resumes and ends an initiative's year when the initiative's status changes. */
@Component
class YearsOfInitiative {

    private final Years years;
    private final BeginYear beginYear;
    private final Processes processes;
    private final AuditLog auditLog;
    private final Clock clock;

    YearsOfInitiative(Years years, BeginYear beginYear, Processes processes, AuditLog auditLog, Clock clock) {
        this.years = years;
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
        rest(event.initiative());
    }

    /** Suspends the year's votes and consultations. Its own tasks pause in the task list with the initiative's other tasks. */
    @Transactional(propagation = Propagation.MANDATORY)
    void rest(UUID initiative) {
        years.open(initiative).ifPresent(open -> {
            String key = open.id().toString();
            years.change(open.id(), it -> it.resting(true));
            processes.suspendBelow(YearModel.ID, key);
            processes.tell("initiative.held", YearModel.ID, key, Map.of());
        });
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        years.open(event.initiative()).filter(Year::rests).ifPresent(open -> {
            String key = open.id().toString();
            years.change(open.id(), it -> it.resting(false));
            processes.activateBelow(YearModel.ID, key);
            processes.tell("initiative.resumed", YearModel.ID, key, Map.of());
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
        Optional<Year> open = years.open(initiative);
        open.ifPresent(it -> {
            auditLog.record(YearTrail.standing(
                    years.change(it.id(), year -> year.closed(clock.instant())), "operation.year-ended"));
            processes.tell("initiative.withdrawn", YearModel.ID, it.id().toString(), Map.of());
        });
    }
}
