package org.hito.workflow.teamwork;

import java.util.Set;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.platform.Permission;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.ApplicationEventPublisher;

/** Marks a to-do as done and notifies its creator. A repeating to-do is followed by its next occurrence. */
@CommandRoute(
        name = "complete-todo",
        summary = "Mark a to-do as done",
        page = "/todos/{id}/complete",
        may = "complete",
        notice = "todo.completed",
        errors = CommandRoute.Errors.ALL)
public class CompleteTodo implements ButtonCommand<Todo, Todo> {

    private final Todos todos;
    private final TodoTable table;
    private final Colleagues colleagues;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;
    private final TodoWriter writer;
    private final ApplicationEventPublisher events;

    CompleteTodo(
            Todos todos,
            TodoTable table,
            Colleagues colleagues,
            InAppNotifications inAppNotifications,
            AuditLog auditLog,
            TodoWriter writer,
            ApplicationEventPublisher events) {
        this.todos = todos;
        this.table = table;
        this.colleagues = colleagues;
        this.inAppNotifications = inAppNotifications;
        this.auditLog = auditLog;
        this.writer = writer;
        this.events = events;
    }

    @Override
    public Permission permission(Todo todo) {
        return todos.permissionWhileOpen(todo);
    }

    @Override
    public Todo execute(Todo before) {
        Todo todo = table.setDone(before.id(), true);
        auditLog.record(TeamworkRecords.TODOS.entry(WorkflowAuditEvents.TASK_TODO_COMPLETED, todo));
        inAppNotifications.withdraw(todo.path());
        String event = todo.step() == null ? "todo.completed" : "todo.step-written";
        colleagues.send(event, todo.initiative(), Set.of(todo.createdBy()), todo.title(), todo.path());
        writer.addNext(before);
        events.publishEvent(new TodoCompleted(todo.id(), todo.initiative()));
        return todo;
    }

    @Override
    public Redirect redirect(Todo before, Todo done, Redirect standard) {
        return before.repeats() == null ? standard : standard.notice("todo.completed.repeats");
    }
}
