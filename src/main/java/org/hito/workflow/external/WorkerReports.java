package org.hito.workflow.external;

import java.time.Clock;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.ExternalTaskService;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.initiative.Initiatives;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.logic.ProcessAnswers;
import org.hito.workflow.validation.ExternalStep;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Applies what a worker outside Hito reports about a Camunda external task: completion, failure, a BPMN error or a
 * change of its lock. One transaction locks the rows, validates, writes the audit entry and advances the process.
 */
@Component
@Transactional
class WorkerReports {

    record CompleteExternalTask(
            String workerId,
            @Nullable Map<String, TypedVariable> variables,
            @Nullable Map<String, TypedVariable> localVariables) {}

    record ExternalTaskBpmnError(
            String workerId,
            String errorCode,
            @Nullable String errorMessage,
            @Nullable Map<String, TypedVariable> variables) {}

    /** Its variables are ignored, because a failed attempt has no result. */
    record ExternalTaskFailure(
            String workerId,
            @Nullable String errorMessage,
            @Nullable String errorDetails,
            @Nullable Integer retries,
            @Nullable Long retryTimeout,
            @Nullable Map<String, TypedVariable> variables,
            @Nullable Map<String, TypedVariable> localVariables) {}

    record LockExternalTask(String workerId, Long lockDuration) {}

    record ExtendExternalTaskLock(String workerId, Long newDuration) {}

    private final CurrentWorker worker;
    private final ExternalTaskTable table;
    private final ExternalTaskService externalTaskService;
    private final Processes processes;
    private final ProcessAnswers answers;
    private final Initiatives initiatives;
    private final InitiativeLocks locks;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;
    private final Clock clock;

    WorkerReports(
            CurrentWorker worker,
            ExternalTaskTable table,
            ExternalTaskService externalTaskService,
            Processes processes,
            ProcessAnswers answers,
            Initiatives initiatives,
            InitiativeLocks locks,
            AuditLog auditLog,
            CommunityCalendar calendar,
            Clock clock) {
        this.worker = worker;
        this.table = table;
        this.externalTaskService = externalTaskService;
        this.processes = processes;
        this.answers = answers;
        this.initiatives = initiatives;
        this.locks = locks;
        this.auditLog = auditLog;
        this.calendar = calendar;
        this.clock = clock;
    }

    public void complete(String id, CompleteExternalTask report) {
        ExternalTaskRow task = lockedBy(id, report.workerId());
        finish(
                task,
                null,
                WorkerResults.sent(report.variables(), report.localVariables()),
                entry(WorkflowAuditEvents.EXTERNAL_TASK_COMPLETED, task));
    }

    public void bpmnError(String id, ExternalTaskBpmnError report) {
        ExternalTaskRow task = lockedBy(id, report.workerId());
        String code = WorkerLimits.name("errorCode", report.errorCode());
        Map<String, TypedVariable> sent = WorkerResults.sent(report.variables(), null);
        String message = WorkerLimits.shorten(report.errorMessage());
        if (step(task).catches(code)) {
            finish(
                    task,
                    code,
                    sent,
                    entry(WorkflowAuditEvents.EXTERNAL_TASK_REJECTED, task)
                            .with("errorCode", code)
                            .with("errorMessage", message));
        } else {
            // The engine would end the process, and so skip the rest of the phase.
            fail(task, message == null ? code : code + ": " + message, null, 0, 0);
        }
    }

    public void failure(String id, ExternalTaskFailure report) {
        ExternalTaskRow task = lockedBy(id, report.workerId());
        int retries = Math.max(0, Objects.requireNonNullElse(report.retries(), 0));
        long delay = WorkerLimits.millis("retryTimeout", Objects.requireNonNullElse(report.retryTimeout(), 0L), 0);
        fail(
                task,
                WorkerLimits.shorten(report.errorMessage()),
                WorkerLimits.shorten(report.errorDetails()),
                retries,
                retries == 0 ? 0 : delay);
    }

    /** Takes a task that a fetch could return, or renews the worker's own lock. */
    public void lock(String id, LockExternalTask request) {
        ExternalTaskRow task = lockRows(id);
        String workerId = WorkerLimits.name("workerId", request.workerId());
        long duration = WorkerLimits.millis("lockDuration", request.lockDuration(), 1);
        if (task.hasFailed()) {
            throw new BadInput("problem.worker.failed");
        }
        boolean renewal = task.isLockedAt(clock.instant());
        if (renewal && !workerId.equals(task.workerId())) {
            throw new BadInput("problem.worker.locked-by-other");
        }
        externalTaskService.lock(id, workerId, duration);
        // As with a fetch, taking an abandoned task again does not postpone its incident.
        if (renewal || !task.fetched()) {
            table.restartTimeout(id, clock.instant().plusMillis(duration), true);
        }
        if (!task.fetched()) {
            auditLog.record(entry(WorkflowAuditEvents.EXTERNAL_TASK_FETCHED, task));
        }
    }

    public void extendLock(String id, ExtendExternalTaskLock request) {
        ExternalTaskRow task = lockedBy(id, request.workerId());
        long duration = WorkerLimits.millis("newDuration", request.newDuration(), 1);
        if (!task.isLockedAt(clock.instant())) {
            throw new BadInput("problem.worker.lock-expired");
        }
        externalTaskService.lock(id, request.workerId(), duration);
        table.restartTimeout(id, clock.instant().plusMillis(duration), true);
    }

    public void unlock(String id) {
        ExternalTaskRow task = lockRows(id);
        externalTaskService.unlock(id);
        if (task.timeoutFrom().isAfter(clock.instant())) {
            table.restartTimeout(id, clock.instant(), task.fetched());
        }
    }

    private void finish(
            ExternalTaskRow task, @Nullable String errorCode, Map<String, TypedVariable> sent, AuditEntry entry) {
        WorkerResults results = WorkerResults.of(
                sent, answers.variables(task.definition()), task.element(), errorCode == null, calendar.zone());
        auditLog.record(entry.with("workerResults", results.lines()).with("ignoredVariables", results.ignored()));
        processes.finishExternalTask(task.id(), Objects.requireNonNull(task.workerId()), errorCode, results.values());
        table.deleteFinishedAttempts();
    }

    private void fail(
            ExternalTaskRow task, @Nullable String message, @Nullable String details, int retries, long delay) {
        externalTaskService.handleFailure(task.id(), task.workerId(), message, details, retries, delay);
        // A worker that never counts its retries down starts no new attempt, so the task still times out.
        if (task.retries() == null || retries < task.retries()) {
            table.restartTimeout(task.id(), clock.instant().plusMillis(delay), false);
            auditLog.record(entry(WorkflowAuditEvents.EXTERNAL_TASK_FAILED, task)
                    .with("errorMessage", message)
                    .with("retries", retries));
        }
    }

    /** As in Camunda, an expired lock is good until another worker fetches the task. */
    private ExternalTaskRow lockedBy(String id, String workerId) {
        ExternalTaskRow task = lockRows(id);
        if (!WorkerLimits.name("workerId", workerId).equals(task.workerId())) {
            throw new BadInput("problem.worker.not-locked");
        }
        return task;
    }

    /** Locks the initiative before the task, as a hold and a migration do. */
    private ExternalTaskRow lockRows(String id) {
        UUID initiative = permitted(table.find(id)).initiative();
        if (initiative != null) {
            locks.lock(initiative);
            initiatives.requireActive(initiative);
        }
        return permitted(table.lock(id));
    }

    private ExternalTaskRow permitted(Optional<ExternalTaskRow> task) {
        return task.filter(it -> worker.grant().covers(it.topic()))
                .orElseThrow(() -> new NotFound("problem.worker.task-not-found"));
    }

    private ExternalStep step(ExternalTaskRow task) {
        return answers.variables(task.definition()).externalStep(task.element());
    }

    private AuditEntry entry(String event, ExternalTaskRow task) {
        return ExternalTaskRecords.entry(event, task, step(task));
    }
}
