package org.hito.workflow.task;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.EntityTags;
import org.hito.command.Target;
import org.hito.platform.CurrentUser;
import org.hito.platform.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.node.ObjectNode;

/** The actions on a task other than completing it: opening its form, claiming it, releasing it and saving a draft. */
@Component
public class HandleTask {

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskForms forms;
    private final FormSubmission submission;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final Clock clock;
    private final EntityTags tags;

    HandleTask(
            MyTasks myTasks,
            TaskTable table,
            TaskForms forms,
            FormSubmission submission,
            AuditLog auditLog,
            CurrentUser currentUser,
            Clock clock,
            EntityTags tags) {
        this.myTasks = myTasks;
        this.table = table;
        this.forms = forms;
        this.submission = submission;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.clock = clock;
        this.tags = tags;
    }

    @Transactional(readOnly = true)
    public TaskForms.PreparedForm form(String id) {
        LoadedTask task = myTasks.load(id);
        mustBeOpen(task.row());
        return forms.prepareForDisplay(task);
    }

    /** The form for the API. Also sends the ETag of its draft. */
    @Transactional(readOnly = true)
    public TaskForms.PreparedForm taggedForm(String id) {
        LoadedTask task = myTasks.load(id);
        mustBeOpen(task.row());
        tags.send(draftState(id, task.draft()));
        return forms.prepareForDisplay(task);
    }

    /** A completed task and its form with the current answers. The caller checks who may reopen it. */
    public record Finished(TaskRow row, TaskForms.PreparedForm handed) {}

    public Finished finished(String id) {
        LoadedTask task = table.find(id).orElseThrow();
        return new Finished(task.row(), forms.prepareForDisplay(task));
    }

    @Transactional
    public void claim(String id) {
        TaskRow row = open(id);
        if (!table.assign(id, currentUser.person())) {
            throw new StateConflict("problem.task-taken");
        }
        auditLog.record(TaskRecords.entry(row, WorkflowAuditEvents.TASK_CLAIMED));
    }

    @Transactional
    public void release(String id) {
        TaskRow row = open(id);
        if (!table.release(id, currentUser.person())) {
            throw StateConflict.harmless("problem.task-not-yours");
        }
        auditLog.record(TaskRecords.entry(row, WorkflowAuditEvents.TASK_GIVEN_BACK));
    }

    /** Saves a draft from the REST API. Types are checked, completeness is not. */
    @Transactional
    public void draft(String id, @Nullable ObjectNode data) {
        LoadedTask task = requireWorkable(id);
        if (forms.secret(task.row())) {
            throw new StateConflict("problem.secret-draft");
        }
        TaskForms.PreparedForm handed = forms.prepareForDisplay(task);
        tags.replace(
                Target.NONE.with("id", id),
                () -> draftState(id, requireWorkable(id).draft()),
                () -> {
                    ObjectNode accepted =
                            submission.acceptDraft(handed.schema(), FormSubmission.required(data), handed.initial());
                    storeDraft(id, accepted);
                    return draftState(id, accepted.toString());
                });
    }

    private static List<String> draftState(String id, @Nullable String draft) {
        return List.of(id, Objects.toString(draft, ""));
    }

    /** Saves a draft from the page exactly as typed, including invalid values. Secret forms are not saved. */
    @Transactional
    public void saveTypedDraft(String id, ObjectNode typed) {
        if (!forms.secret(requireWorkable(id).row())) {
            storeDraft(id, typed);
        }
    }

    private void storeDraft(String id, ObjectNode data) {
        table.draft(id, currentUser.person(), clock.instant(), data.toString());
    }

    private LoadedTask requireWorkable(String id) {
        LoadedTask task = myTasks.load(id);
        mustBeOpen(task.row());
        UUID person = currentUser.person();
        if (task.row().assignee() != null && !task.row().assignee().equals(person)) {
            throw new StateConflict("problem.task-taken");
        }
        return task;
    }

    private TaskRow open(String id) {
        TaskRow row = myTasks.load(id).row();
        mustBeOpen(row);
        return row;
    }

    private static void mustBeOpen(TaskRow row) {
        if (row.state() != TaskRow.State.OPEN) {
            throw StateConflict.harmless("problem.task-done");
        }
    }
}
