package org.hito.admin;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.StuckJobs;
import org.hito.workflow.incident.BlockedStep;
import org.hito.workflow.incident.BlockedSteps;
import org.springframework.stereotype.Component;

/**
 * Retries, reassigns or skips a failed process step for an administrator, and writes the action and its reason to the audit
 * log.
 */
@Component
class IncidentRepairs {

    private final BlockedSteps steps;
    private final StuckJobs jobs;
    private final AuditLog auditLog;
    private final InitiativeLocks locks;

    IncidentRepairs(BlockedSteps steps, StuckJobs jobs, AuditLog auditLog, InitiativeLocks locks) {
        this.steps = steps;
        this.jobs = jobs;
        this.auditLog = auditLog;
        this.locks = locks;
    }

    void retry(String id, String grounds) {
        locked(id).ifPresentOrElse(steps::retry, () -> jobs.retry(id));
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, AdminAuditEvents.UPKEEP_RETRIED)
                .with("job", id)
                .with("grounds", grounds));
    }

    void reassign(String id, UUID person, String grounds) {
        BlockedStep step = step(id);
        steps.reassign(step, person);
        auditLog.record(entry(AdminAuditEvents.STEP_REASSIGNED, step, grounds).with("person", person.toString()));
    }

    void skip(String id, String grounds) {
        BlockedStep step = step(id);
        auditLog.record(entry(AdminAuditEvents.STEP_SKIPPED, step, grounds));
        steps.skip(step, grounds);
    }

    void removeDuplicate(String id, String grounds) {
        BlockedStep step = step(id);
        auditLog.record(entry(AdminAuditEvents.DUPLICATE_STEP_REMOVED, step, grounds));
        steps.removeDuplicate(step);
    }

    private Optional<BlockedStep> locked(String id) {
        steps.find(id).ifPresent(it -> locks.lock(it.initiative()));
        return steps.find(id);
    }

    private BlockedStep step(String id) {
        return locked(id)
                .orElseThrow(() -> jobs.all().stream().anyMatch(it -> it.id().equals(id))
                        ? new StateConflict("problem.incident.retry-only")
                        : new NotFound("problem.job-not-found"));
    }

    private AuditEntry entry(String event, BlockedStep step, String grounds) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("element", step.element())
                .with("name", steps.name(step))
                .with("initiative", Objects.toString(step.initiative(), null))
                .with("grounds", grounds);
    }
}
