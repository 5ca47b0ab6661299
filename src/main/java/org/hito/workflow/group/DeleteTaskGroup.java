package org.hito.workflow.group;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.workflow.assignment.TaskGroup;
import org.hito.workflow.assignment.TaskGroups;
import org.springframework.http.HttpStatus;

/**
 * Deletes a user group to which tasks can be assigned. Tasks that are left without an assignee go to the director of
 * their initiative. Only administrators may do this.
 */
@CommandRoute(
        name = "delete-task-group",
        summary = "Delete a group",
        page = "/task-groups/{id}/delete",
        api = "DELETE /api/task-groups/{id}",
        status = HttpStatus.NO_CONTENT,
        back = "/task-groups",
        notice = "task-group.deleted")
@Irreversible("confirm.delete-task-group")
class DeleteTaskGroup implements ButtonCommand<TaskGroup, None> {

    private final TaskGroups groups;
    private final People people;

    DeleteTaskGroup(TaskGroups groups, People people) {
        this.groups = groups;
        this.people = people;
    }

    @Override
    public Permission permission(TaskGroup group) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(TaskGroup group) {
        groups.delete(group);
        return None.NONE;
    }
}
