package org.hito.workflow.task.form;

import org.hito.audit.AuditLog;
import org.hito.platform.CurrentUser;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.LoadedTask;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskHolders;
import org.hito.workflow.task.TaskRecords;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskTable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** The actions on a task other than completing it: opening its form, claiming it and releasing it. */
@Component
public class HandleTask {

    private final MyTasks myTasks;
    private final TaskTable table;
    private final TaskForms forms;
    private final AuditLog auditLog;
    private final CurrentUser currentUser;
    private final TaskHolders taskHolders;

    HandleTask(
            MyTasks myTasks,
            TaskTable table,
            TaskForms forms,
            AuditLog auditLog,
            CurrentUser currentUser,
            TaskHolders taskHolders) {
        this.myTasks = myTasks;
        this.table = table;
        this.forms = forms;
        this.auditLog = auditLog;
        this.currentUser = currentUser;
        this.taskHolders = taskHolders;
    }

    @Transactional(readOnly = true)
    public TaskForms.PreparedForm form(String id) {
        LoadedTask task = myTasks.load(id);
        requireOpen(task.row());
        return forms.prepare(task);
    }

    /** A completed task and its form with the current answers. The caller checks who may reopen it. */
    public record Finished(TaskRow row, TaskForms.PreparedForm handed) {}

    public Finished finished(String id) {
        LoadedTask task = table.find(id).orElseThrow();
        return new Finished(task.row(), forms.prepare(task));
    }

    @Transactional
    public void claim(String id) {
        TaskRow row = open(id);
        if (!taskHolders.claim(id, currentUser.person())) {
            throw new StateConflict("problem.task-taken");
        }
        auditLog.record(TaskRecords.entry(row, WorkflowAuditEvents.TASK_CLAIMED));
    }

    @Transactional
    public void release(String id) {
        TaskRow row = open(id);
        if (!taskHolders.release(id, currentUser.person())) {
            throw StateConflict.harmless("problem.task-not-yours");
        }
        auditLog.record(TaskRecords.entry(row, WorkflowAuditEvents.TASK_GIVEN_BACK));
    }

    private TaskRow open(String id) {
        table.lockInitiative(id);
        TaskRow row = myTasks.load(id).row();
        requireOpen(row);
        return row;
    }

    static void requireOpen(TaskRow row) {
        if (row.state() != TaskRow.State.OPEN) {
            throw StateConflict.harmless("problem.task-done");
        }
    }
}
