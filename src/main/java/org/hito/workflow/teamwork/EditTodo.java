package org.hito.workflow.teamwork;

import java.util.Objects;
import java.util.Set;
import org.hito.audit.AuditLog;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.platform.Permission;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.pending.InAppNotifications;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Changes the text, the assignee, the due date or the recurrence of an open to-do. */
@CommandRoute(
        name = "edit-todo",
        summary = "Change or reassign a to-do",
        page = "/todos/{id}/edit",
        may = "edit",
        notice = "todo.edited")
@CommandForm(title = "todo.edit")
class EditTodo implements FormCommand<Todo, Todo>, Edit<Todo> {

    private final Todos todos;
    private final TodoTable table;
    private final Colleagues colleagues;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;

    EditTodo(
            Todos todos,
            TodoTable table,
            Colleagues colleagues,
            InAppNotifications inAppNotifications,
            AuditLog auditLog) {
        this.todos = todos;
        this.table = table;
        this.colleagues = colleagues;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Todo todo) {
        return todos.permissionWhileOpen(todo).and(Todos.permissionToEdit(todo));
    }

    @Override
    public ChangeLog changes(Todo todo) {
        return ChangeLog.ofInitiative(todo.initiative(), WorkflowAuditEvents.TASK_TODO_EDITED)
                .about(todo.id());
    }

    @Override
    public FormPrefill prefill(Todo todo) {
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("title", todo.title())
                .put("assignee", todo.assignee().toString())
                .put("due", todo.due().toString())
                .put("details", todo.details())
                .put("repeats", Objects.toString(todo.repeats(), Recurrence.NEVER));
        return new FormPrefill(data, todos.formOptions(todo.initiative()));
    }

    /** A regional copy of the form may lack the recurrence. */
    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, Todo todo) {
        if (form.schema().field("repeats").isEmpty()) {
            form.initial().remove("repeats");
        }
        return form;
    }

    @Override
    public Todo execute(Todo before, FormInput input) {
        EditTodoForm form = input.validate(EditTodoForm.class);
        Recurrence repeats = form.repeats() == null ? before.repeats() : Recurrence.ofOption(form.repeats());
        Todo todo = table.edit(before.id(), form, repeats);
        auditLog.record(TeamworkRecords.TODOS.entry(WorkflowAuditEvents.TASK_TODO_EDITED, todo));
        if (!todo.assignee().equals(before.assignee())) {
            inAppNotifications.withdraw(todo.path());
            colleagues.send("todo.assigned", todo.initiative(), Set.of(todo.assignee()), todo.title(), todo.path());
        }
        return todo;
    }
}
