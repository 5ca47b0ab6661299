package org.hito.operation.founding;

import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeFormalised;
import org.hito.initiative.event.InitiativeImportCorrected;
import org.hito.initiative.team.DirectorChangeKind;
import org.hito.initiative.team.DirectorChanged;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Opens a task to set up each planned structure of an initiative (advisory council, director, working groups) that does not
 * exist yet.
 */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class OpenFoundings {

    private final Foundings foundings;
    private final FoundingProgress progress;
    private final Initiatives initiatives;
    private final TaskOperations tasks;
    private final Processes processes;
    private final AuditLog auditLog;
    private final Clock clock;
    private final InitiativeLocks locks;

    OpenFoundings(
            Foundings foundings,
            FoundingProgress progress,
            Initiatives initiatives,
            TaskOperations tasks,
            Processes processes,
            AuditLog auditLog,
            Clock clock,
            InitiativeLocks locks) {
        this.foundings = foundings;
        this.progress = progress;
        this.initiatives = initiatives;
        this.tasks = tasks;
        this.processes = processes;
        this.auditLog = auditLog;
        this.clock = clock;
        this.locks = locks;
    }

    @EventListener
    public void on(InitiativeFormalised event) {
        execute(event.initiative());
    }

    void execute(UUID id) {
        Initiative initiative = initiatives.get(id);
        for (Founded thing : Founded.values()) {
            boolean exists = progress.exists(initiative, thing);
            Founding founding =
                    new Founding(UUID.randomUUID(), id, thing, clock.instant(), exists ? clock.instant() : null);
            if (foundings.add(founding) && !exists) {
                start(founding);
            }
        }
    }

    /** Reopens a founding, to complete it or to appoint a new director. */
    void reopen(Founding founding) {
        locks.lock(founding.initiative());
        String key = founding.id().toString();
        if (foundings.reopen(founding.id(), clock.instant())
                && !tasks.isOpen(key, FoundingModel.TASKS)
                && !processes.sendMessage(FoundingModel.DIRECTION_CHANGED, FoundingModel.ID, key, Map.of())) {
            start(founding);
        }
    }

    private void start(Founding founding) {
        processes.start(
                FoundingModel.ID,
                founding.id().toString(),
                Map.of(
                        FoundingModel.INITIATIVE,
                        founding.initiative().toString(),
                        FoundingModel.FOUNDS,
                        founding.thing().name()));
    }

    /** An acting director needs no appointment. */
    @EventListener
    public void on(DirectorChanged event) {
        if (event.kind() == DirectorChangeKind.SUCCESSOR) {
            foundings.of(event.initiative(), Founded.DIRECTION).ifPresent(this::reopen);
        }
    }

    /** Ends the foundings, whatever closed the initiative. */
    @EventListener
    public void on(InitiativeClosed event) {
        foundings
                .of(event.initiative())
                .forEach(it -> processes.sendMessage(
                        "initiative.withdrawn", FoundingModel.ID, it.id().toString(), Map.of()));
    }

    /** Drops the open foundings if the corrected initiative has no approved design yet. */
    @EventListener
    public void on(InitiativeImportCorrected event) {
        UUID id = event.initiative();
        if (!initiatives.get(id).milestone(Phase.STRUCTURING).status().approved()) {
            foundings
                    .dropOpen(id)
                    .forEach(it ->
                            processes.sendMessage("initiative.withdrawn", FoundingModel.ID, it.toString(), Map.of()));
        }
    }

    /** @param event the audit entry that says what was founded */
    void done(Founding founding, AuditEntry event) {
        Instant now = clock.instant();
        foundings.done(founding.id(), now);
        auditLog.record(event.with("founded", founding.thing().name()).with("foundedAt", now.toString()));
    }

    static AuditEntry entry(Founding founding, String event) {
        return AuditEntry.of(AuditStream.initiative(founding.initiative()), event);
    }
}
