package org.hito.council.advisory;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeHeld;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.platform.community.WorkingDays;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Closes the open consultations of an advisory council when their initiative is withdrawn. When the initiative resumes
 * after a hold, it extends their deadlines by the length of the hold.
 */
@Component
class ConsultationInitiativeListener {

    private static final String DEADLINE = "BoundaryEvent_OpinionDeadline";

    private final OpinionTable table;
    private final CloseConsultation close;
    private final WorkingDays days;
    private final OpinionAuditWriter auditLog;
    private final Processes processes;
    private final TaskOperations tasks;

    ConsultationInitiativeListener(
            OpinionTable table,
            CloseConsultation close,
            WorkingDays days,
            OpinionAuditWriter auditLog,
            Processes processes,
            TaskOperations tasks) {
        this.table = table;
        this.close = close;
        this.days = days;
        this.auditLog = auditLog;
        this.processes = processes;
        this.tasks = tasks;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeWithdrawn event) {
        withdraw(event.initiative());
    }

    /** A consultation that the team has asked for again may still be open when the council rejects the milestone. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        withdraw(event.initiative());
    }

    private void withdraw(UUID initiative) {
        for (OpinionRequest request : open(initiative)) {
            close.end(request, ConsultationEnd.WITHDRAWN, null, null);
            processes.end(CloseConsultation.PROCESS, List.of(request.id().toString()));
        }
    }

    /** A consultation that the team has asked for again has no caller that would suspend it. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeHeld event) {
        open(event.initiative()).stream()
                .filter(it -> it.phase() != null)
                .forEach(it ->
                        processes.suspendAll(CloseConsultation.PROCESS, it.id().toString()));
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        for (OpinionRequest request : open(event.initiative())) {
            if (request.phase() != null) {
                processes.activateAll(CloseConsultation.PROCESS, request.id().toString());
            }
            Instant deadline = days.endOfDayFrom(request.deadline().plus(event.heldFor()));
            table.moveDeadline(request.id(), deadline);
            auditLog.deadlineMoved(request, deadline);
            processes.moveTimer(CloseConsultation.PROCESS, request.id().toString(), DEADLINE, deadline);
            tasks.due(CloseConsultation.PROCESS, request.id().toString(), deadline);
        }
    }

    private List<OpinionRequest> open(UUID initiative) {
        return table.ofInitiative(initiative).stream()
                .filter(OpinionRequest::open)
                .toList();
    }
}
