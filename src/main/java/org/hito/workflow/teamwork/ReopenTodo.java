package org.hito.workflow.teamwork;

import java.util.Set;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.task.pending.InAppNotifications;

/** Returns a completed to-do to its assignee. */
@CommandRoute(
        name = "reopen-todo",
        summary = "Reopen a completed to-do",
        page = "/todos/{id}/reopen",
        may = "reopen",
        notice = "todo.reopened",
        errors = CommandRoute.Errors.ALL)
public class ReopenTodo implements ButtonCommand<Todo, Todo> {

    private final Todos todos;
    private final TodoTable table;
    private final Colleagues colleagues;
    private final InAppNotifications inAppNotifications;
    private final AuditLog auditLog;

    ReopenTodo(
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
        return todos.permission(todo).unless(!todo.done(), () -> StateConflict.harmless("problem.todo-open"));
    }

    @Override
    public Todo execute(Todo before) {
        Todo todo = table.setDone(before.id(), false);
        auditLog.record(TeamworkRecords.TODOS.entry(WorkflowAuditEvents.TASK_TODO_REOPENED, todo));
        inAppNotifications.withdraw(todo.path());
        colleagues.send("todo.assigned", todo.initiative(), Set.of(todo.assignee()), todo.title(), todo.path());
        return todo;
    }
}
