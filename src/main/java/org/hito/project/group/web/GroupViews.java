package org.hito.project.group.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.identity.People;
import org.hito.platform.Ids;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.Projects;
import org.hito.project.register.WorkingGroup;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds views of working groups, with the names of their members. */
@Component
class GroupViews implements ApiView<WorkingGroup, GroupViews.GroupView> {

    record Member(String username, String displayName) {}

    @Schema(name = "Carried")
    record GroupProject(UUID id, String name) {}

    /** @param closedAt when the group stopped taking new projects, or null */
    record GroupView(
            UUID id,
            UUID initiative,
            String theme,
            String purpose,
            List<Member> members,
            List<GroupProject> projects,
            @Nullable Instant closedAt) {}

    private final ProjectAccess access;
    private final Projects projects;
    private final People people;

    GroupViews(ProjectAccess access, Projects projects, People people) {
        this.access = access;
        this.projects = projects;
        this.people = people;
    }

    /** Returns the initiative's groups that the current user may see. */
    List<GroupView> of(UUID initiative) {
        return access.groupsOf(initiative).stream().map(this::view).toList();
    }

    GroupView of(String id) {
        return view(access.group(Ids.of(id, "problem.group-not-found")));
    }

    @Override
    public GroupView view(WorkingGroup group) {
        return new GroupView(
                group.id(),
                group.initiative(),
                group.theme(),
                group.purpose(),
                people.all(group.members()).values().stream()
                        .map(it -> new Member(it.username(), it.displayName()))
                        .sorted(Comparator.comparing(Member::displayName))
                        .toList(),
                projects.ofGroup(group.id()).entrySet().stream()
                        .map(it -> new GroupProject(it.getKey(), it.getValue()))
                        .toList(),
                group.closedAt());
    }
}
