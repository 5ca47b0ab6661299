package org.hito.workflow.teamwork;

import java.util.Set;
import org.hito.audit.Trail;
import org.hito.command.CommandRoute;
import org.hito.initiative.Initiative;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormCommand;
import org.hito.workflow.task.FormInput;
import org.hito.workflow.task.FormPrefill;
import org.springframework.http.HttpStatus;

/** A team member gives a colleague a to-do. */
@CommandRoute(
        name = "add-todo",
        summary = "Give a team member a to-do",
        page = "/initiatives/{id}/todos/new",
        api = "POST /api/initiatives/{id}/todos",
        status = HttpStatus.CREATED,
        back = "/initiatives/{id}/todos",
        notice = "todo.added")
@CommandForm(title = "todo.add")
public class AddTodo implements FormCommand<Initiative, Todo> {

    private final Todos todos;
    private final TodoTable table;
    private final Colleagues colleagues;
    private final Trail trail;
    private final CurrentActor actor;
    private final CommunityCalendar calendar;

    AddTodo(
            Todos todos,
            TodoTable table,
            Colleagues colleagues,
            Trail trail,
            CurrentActor actor,
            CommunityCalendar calendar) {
        this.todos = todos;
        this.table = table;
        this.colleagues = colleagues;
        this.trail = trail;
        this.actor = actor;
        this.calendar = calendar;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return colleagues.permission(initiative.id());
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return new FormPrefill(null, todos.formOptions(initiative.id()));
    }

    @Override
    public Todo execute(Initiative initiative, FormInput input) {
        AddTodoForm form = input.validate(AddTodoForm.class, answers -> answers.notBefore("due", calendar.today()));
        Todo todo = table.add(initiative.id(), form, actor.person());
        trail.record(TeamworkRecords.TODOS.entry(TeamworkRecords.ADDED, todo));
        colleagues.send("todo.assigned", todo.initiative(), Set.of(todo.assignee()), todo.title(), todo.path());
        return todo;
    }

    @Override
    public String location(Todo todo) {
        return "/api" + todo.path();
    }
}
