package org.hito.project.register;

import java.time.Clock;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.initiative.closure.ClosureOutcomes;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeHeld;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.project.ProjectAuditEvents;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.TaskOperations;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Suspends, resumes or ends an initiative's projects when the initiative is put on hold, resumed or closed. */
@Component
class ProjectInitiativeListener {

    private final Projects projects;
    private final Processes processes;
    private final TaskOperations tasks;
    private final ClosureOutcomes outcomes;
    private final AuditLog auditLog;
    private final Clock clock;

    ProjectInitiativeListener(
            Projects projects,
            Processes processes,
            TaskOperations tasks,
            ClosureOutcomes outcomes,
            AuditLog auditLog,
            Clock clock) {
        this.projects = projects;
        this.processes = processes;
        this.tasks = tasks;
        this.outcomes = outcomes;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeHeld event) {
        projects.running(event.initiative()).forEach(it -> processes.suspendBelow(ProjectModels.GATING, it.toString()));
        tasks.hold(event.initiative(), true);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeResumed event) {
        projects.running(event.initiative())
                .forEach(it -> processes.activateBelow(ProjectModels.GATING, it.toString()));
        tasks.hold(event.initiative(), false);
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(InitiativeClosed event) {
        for (UUID id : projects.running(event.initiative())) {
            Project project = projects.changeEvenIfInactive(id, it -> {
                it.kill(clock.instant());
                return it;
            });
            ClosureOutcome how = outcomes.of(event.initiative(), id);
            auditLog.record(
                    how != null && how.fate() == ClosureOutcome.Fate.HANDED_OVER
                            ? ProjectAuditWriter.moved(project, ProjectAuditEvents.HANDED_OVER)
                                    .with("keeper", how.keeper())
                            : ProjectAuditWriter.moved(project, ProjectAuditEvents.ENDED_WITH_INITIATIVE));
            processes.sendMessage("initiative.withdrawn", ProjectModels.GATING, id.toString(), Map.of());
        }
    }
}
