package org.hito.workflow.teamwork;

import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.initiative.Initiative;
import org.hito.platform.CurrentUser;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.http.HttpStatus;

/** Creates a to-do for a member of an initiative's team, and notifies that person. */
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
    private final Colleagues colleagues;
    private final CurrentUser currentUser;
    private final CommunityCalendar calendar;
    private final TodoWriter writer;

    AddTodo(
            Todos todos,
            Colleagues colleagues,
            CurrentUser currentUser,
            CommunityCalendar calendar,
            TodoWriter writer) {
        this.todos = todos;
        this.colleagues = colleagues;
        this.currentUser = currentUser;
        this.calendar = calendar;
        this.writer = writer;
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
        Todo todo = writer.add(new NewTodo(
                initiative.id(),
                form.title(),
                Objects.requireNonNullElse(form.details(), ""),
                UUID.fromString(form.assignee()),
                new Recurrence.Occurrence(form.due(), null),
                Recurrence.ofOption(form.repeats()),
                null,
                currentUser.person()));
        colleagues.send("todo.assigned", todo.initiative(), Set.of(todo.assignee()), todo.title(), todo.path());
        return todo;
    }

    @Override
    public String location(Todo todo) {
        return "/api" + todo.path();
    }
}
