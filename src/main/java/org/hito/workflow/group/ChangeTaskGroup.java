package org.hito.workflow.group;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Versioned;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.workflow.WorkflowAuditEvents;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.assignment.TaskGroup;
import org.hito.workflow.assignment.TaskGroups;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.hito.workflow.task.form.TaskForms;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes the name and members of a user group to which tasks can be assigned. The group's open tasks move to the new
 * members. Only administrators may do this.
 */
@Order(2)
@CommandRoute(
        name = "define-task-group",
        summary = "Replace the name and members of a group",
        page = "/task-groups/{id}/change",
        api = "PUT /api/task-groups/{id}",
        notice = "task-group.saved")
@CommandForm(title = "task-group.change")
public class ChangeTaskGroup implements FormCommand<TaskGroup, TaskGroup>, Versioned<TaskGroup>, Edit<TaskGroup> {

    private final TaskGroups groups;
    private final TaskGroupDirectory directory;
    private final Assignees assignees;
    private final People people;

    ChangeTaskGroup(TaskGroups groups, TaskGroupDirectory directory, Assignees assignees, People people) {
        this.groups = groups;
        this.directory = directory;
        this.assignees = assignees;
        this.people = people;
    }

    @Override
    public Permission permission(TaskGroup group) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public Object state(TaskGroup group) {
        return List.of(group.id(), group.name(), new TreeSet<>(group.members()));
    }

    @Override
    public ChangeLog changes(TaskGroup group) {
        return ChangeLog.of(AuditStream.SYSTEM, WorkflowAuditEvents.TASK_GROUP_CHANGED)
                .about(group.id());
    }

    @Override
    public FormPrefill prefill(TaskGroup group) {
        ObjectNode data =
                JsonNodeFactory.instance.objectNode().put("name", group.name()).put("key", group.key());
        ArrayNode members = data.putArray("members");
        directory.view(group).members().forEach(it -> members.add(it.username()));
        return new FormPrefill(data, Map.of("people", assignees.people()));
    }

    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm form, TaskGroup group) {
        return form.withReadOnly(List.of("key"));
    }

    @Override
    public TaskGroup execute(TaskGroup before, FormInput input) {
        TaskGroup group = input.validate(DefineTaskGroupForm.class).toGroup(before.id(), people);
        groups.change(group);
        return group;
    }
}
