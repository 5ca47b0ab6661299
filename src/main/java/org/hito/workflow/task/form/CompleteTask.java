package org.hito.workflow.task.form;

import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.form.FormSources;
import org.hito.form.ListIds;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.draft.SourceWarnings;
import org.hito.workflow.engine.Processes;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskCompleted;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskSubmitted;
import org.hito.workflow.task.TaskTable;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Submits a task's form. One transaction validates it, changes the aggregate, stores the answers, writes the audit entry and
 * completes the task. If two users submit at once, one gets a conflict error.
 */
@Component
public class CompleteTask {

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskForms forms;
    private final SourceWarnings sourceWarnings;
    private final Processes processes;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final ApplicationEventPublisher events;

    CompleteTask(
            MyTasks myTasks,
            TaskTable table,
            TaskForms forms,
            SourceWarnings sourceWarnings,
            Processes processes,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock,
            ApplicationEventPublisher events) {
        this.myTasks = myTasks;
        this.table = table;
        this.forms = forms;
        this.sourceWarnings = sourceWarnings;
        this.processes = processes;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.events = events;
    }

    @Transactional
    public void execute(String taskId, @Nullable ObjectNode data) {
        execute(taskId, data, (task, form) -> {});
    }

    /** @param precondition may reject the open task and its form, before the data are validated */
    @Transactional(propagation = Propagation.MANDATORY)
    public void execute(
            String taskId, @Nullable ObjectNode data, BiConsumer<LoadedTask, TaskForms.PreparedForm> precondition) {
        UUID person = currentUser.person();
        table.lockInitiative(taskId);
        LoadedTask task = myTasks.load(taskId);
        TaskRow row = task.row();
        requireOpenFor(person, row);
        TaskForms.PreparedForm preparedForm = forms.prepare(task);
        precondition.accept(task, preparedForm);
        FormSubmission.Accepted accepted = forms.accept(row, preparedForm, FormSubmission.required(data));
        boolean secret = forms.secret(row);
        String kept = secret ? "{}" : accepted.data().toString();
        FormSources sources = preparedForm.sourcesOf(task.draft());
        ObjectNode identified = preparedForm.identified(
                ListIds.of(FormSubmission.required(data)).applyTo(accepted.data()),
                sources.isEmpty() ? null : preparedForm.draft(task.draft()));
        sourceWarnings.raise(preparedForm.schema(), ListIds.NONE.identify(identified), sources);
        ListIds rowIds = preparedForm.idsOf(identified, sources);
        Map<String, Object> facts = forms.runHandler(row, preparedForm, accepted.data(), rowIds);
        // Truncated to the database's precision.
        Instant now = clock.instant().truncatedTo(ChronoUnit.MICROS);
        boolean first = table.markDone(
                taskId, person, now, UUID.randomUUID(), preparedForm.form(), kept, secret ? ListIds.NONE : rowIds);
        if (!first) {
            throw StateConflict.harmless("problem.task-done");
        }
        auditLog.record(entry(row, preparedForm, accepted, now));
        events.publishEvent(new TaskSubmitted(row));
        processes.completeTask(taskId, facts);
        events.publishEvent(new TaskCompleted(row));
    }

    public static AuditEntry entry(
            TaskRow row, TaskForms.PreparedForm preparedForm, FormSubmission.Accepted accepted, Instant now) {
        AuditStream stream = AuditStream.initiativeOrSystem(row.initiative());
        AuditEntry entry = AuditEntry.of(stream, WorkflowAuditEvents.TASK_SUBMITTED)
                .with("task", row.id())
                .with("process", row.process())
                .with("element", row.element())
                .with("definition", row.kebab())
                .with("form", row.form())
                .with("submittedAt", now.toString())
                .reference(preparedForm.form().reference())
                .evidence(accepted.evidence());
        if (row.project() != null) {
            entry = entry.with("project", row.project().toString());
        }
        return row.seat() == null ? entry.with("data", accepted.data()) : entry;
    }

    private void requireOpenFor(UUID person, TaskRow row) {
        if (row.state() != TaskRow.State.OPEN) {
            throw StateConflict.harmless("problem.task-done");
        }
        if (row.held()) {
            throw new StateConflict("problem.initiative-is.ON_HOLD");
        }
        if (row.assignee() != null && !row.assignee().equals(person)) {
            throw new StateConflict("problem.task-taken");
        }
    }
}
