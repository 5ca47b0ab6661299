package org.hito.workflow.group;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.None;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.assignment.TaskGroup;
import org.hito.workflow.assignment.TaskGroups;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.Answers;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.validation.TaskAssignment;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;

/**
 * Creates a user group to which BPMN models can assign tasks. Open tasks that already name its key move to its members.
 * Only administrators may do this.
 */
@Order(1)
@CommandRoute(
        name = "define-task-group",
        summary = "Create a group to which models can assign tasks",
        page = "/task-groups/new",
        api = "POST /api/task-groups",
        status = HttpStatus.CREATED,
        back = "/task-groups",
        notice = "task-group.saved")
@CommandForm(title = "task-group.create", lead = "task-group.lead", backLabel = "task-group.list")
public class CreateTaskGroup implements FormCommand<None, TaskGroup> {

    private final TaskGroups groups;
    private final Assignees assignees;
    private final People people;

    CreateTaskGroup(TaskGroups groups, Assignees assignees, People people) {
        this.groups = groups;
        this.assignees = assignees;
        this.people = people;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public FormPrefill prefill(None none) {
        return new FormPrefill(null, Map.of("people", assignees.people()));
    }

    @Override
    public TaskGroup execute(None none, FormInput input) {
        groups.lock();
        TaskGroup group =
                input.validate(DefineTaskGroupForm.class, this::keyInUse).toGroup(UUID.randomUUID(), people);
        groups.add(group);
        return group;
    }

    private List<FieldError> keyInUse(Answers answers) {
        return answers.text("key").stream()
                .filter(key ->
                        TaskAssignment.ROLES.contains(key) || groups.find(key).isPresent())
                .map(key -> new FieldError("key", "option", Map.of("kind", "groupKey")))
                .toList();
    }

    @Override
    public String location(TaskGroup group) {
        return "/api/task-groups/" + group.id();
    }
}
