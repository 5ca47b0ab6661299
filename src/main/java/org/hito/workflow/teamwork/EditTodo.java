package org.hito.workflow.teamwork;

import java.util.Set;
import org.hito.audit.ChangeLog;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.Notices;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Changes the text, the assignee or the due date of an open to-do. */
@CommandRoute(
        name = "edit-todo",
        summary = "Change or reassign a to-do",
        page = "/todos/{id}/edit",
        may = "edit",
        notice = "todo.edited")
@CommandForm(title = "todo.edit")
public class EditTodo implements FormCommand<Todo, Todo>, Edit<Todo> {

    private final Todos todos;
    private final TodoTable table;
    private final Colleagues colleagues;
    private final Notices notices;
    private final Trail trail;

    EditTodo(Todos todos, TodoTable table, Colleagues colleagues, Notices notices, Trail trail) {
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
    public ChangeLog changes(Todo todo) {
        return ChangeLog.ofInitiative(todo.initiative(), TeamworkRecords.EDITED).about(todo.id());
    }

    @Override
    public FormPrefill prefill(Todo todo) {
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("title", todo.title())
                .put("assignee", todo.assignee().toString())
                .put("due", todo.due().toString())
                .put("details", todo.details());
        return new FormPrefill(data, todos.formOptions(todo.initiative()));
    }

    @Override
    public Todo execute(Todo before, FormInput input) {
        Todo todo = table.edit(before.id(), input.validate(EditTodoForm.class));
        trail.record(TeamworkRecords.TODOS.entry(TeamworkRecords.EDITED, todo));
        if (!todo.assignee().equals(before.assignee())) {
            notices.withdraw(todo.path());
            colleagues.send("todo.assigned", todo.initiative(), Set.of(todo.assignee()), todo.title(), todo.path());
        }
        return todo;
    }
}
