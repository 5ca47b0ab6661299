package org.hito.workflow.teamwork;

import java.util.Set;
import org.hito.audit.Trail;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.platform.Permission;
import org.hito.workflow.task.Notices;

/** Marks a to-do as done and notifies its creator. */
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
    private final Notices notices;
    private final Trail trail;

    CompleteTodo(Todos todos, TodoTable table, Colleagues colleagues, Notices notices, Trail trail) {
        this.todos = todos;
        this.table = table;
        this.colleagues = colleagues;
        this.notices = notices;
        this.trail = trail;
    }

    @Override
    public Permission permission(Todo todo) {
        return todos.permissionWhileOpen(todo);
    }

    @Override
    public Todo execute(Todo before) {
        Todo todo = table.setDone(before.id(), true);
        trail.record(TeamworkRecords.TODOS.entry(TeamworkRecords.COMPLETED, todo));
        notices.withdraw(todo.path());
        colleagues.send("todo.completed", todo.initiative(), Set.of(todo.createdBy()), todo.title(), todo.path());
        return todo;
    }
}
