package org.hito.workflow.group;

import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.assignment.TaskGroup;
import org.hito.workflow.assignment.TaskGroups;
import org.springframework.stereotype.Component;

/** Loads the task groups (user groups to which tasks can be assigned) for administrators and auditors. */
@Component
public class TaskGroupDirectory
        implements SubjectLoader<TaskGroup>, ApiView<TaskGroup, TaskGroupDirectory.TaskGroupView> {

    private static final String NOT_FOUND = "problem.task-group-not-found";

    /** @param members those whose accounts are active */
    public record TaskGroupView(UUID id, String key, String name, List<TaskGroupMember> members) {}

    public record TaskGroupMember(UUID id, String username, String displayName) {}

    private final TaskGroups groups;
    private final People people;

    TaskGroupDirectory(TaskGroups groups, People people) {
        this.groups = groups;
        this.people = people;
    }

    public List<TaskGroupView> all() {
        return views(visible());
    }

    @Override
    public TaskGroup find(Target target) {
        List<TaskGroup> visible = visible();
        UUID id = target.id(NOT_FOUND);
        return visible.stream().filter(it -> it.id().equals(id)).findFirst().orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public TaskGroup lock(Target target) {
        groups.lock();
        return find(target);
    }

    @Override
    public String page(TaskGroup group) {
        return "/task-groups/" + group.id();
    }

    @Override
    public String title(TaskGroup group) {
        return group.name();
    }

    @Override
    public TaskGroupView view(TaskGroup group) {
        return views(List.of(group)).get(0);
    }

    private List<TaskGroup> visible() {
        if (!people.current().has(Role.AUDITOR)) {
            people.require(Role.ADMINISTRATOR);
        }
        return groups.all();
    }

    private List<TaskGroupView> views(List<TaskGroup> shown) {
        List<PersonView> enabled = people.enabled();
        return shown.stream()
                .map(group -> new TaskGroupView(
                        group.id(),
                        group.key(),
                        group.name(),
                        enabled.stream()
                                .filter(it -> group.members().contains(it.id()))
                                .map(it -> new TaskGroupMember(it.id(), it.username(), it.displayName()))
                                .toList()))
                .toList();
    }
}
