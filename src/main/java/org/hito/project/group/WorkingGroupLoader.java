package org.hito.project.group;

import java.util.UUID;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.springframework.stereotype.Component;

/** Loads the working group that a command acts on. */
@Component
@LocksInitiative(WorkingGroups.INITIATIVE)
class WorkingGroupLoader implements SubjectLoader<WorkingGroup> {

    private final ProjectAccess access;
    private final WorkingGroups groups;

    WorkingGroupLoader(ProjectAccess access, WorkingGroups groups) {
        this.access = access;
        this.groups = groups;
    }

    @Override
    public WorkingGroup find(Target target) {
        return access.group(target.id("problem.group-not-found"));
    }

    @Override
    public String page(WorkingGroup group) {
        return "/groups/" + group.id();
    }

    @Override
    public String title(WorkingGroup group) {
        return group.theme();
    }

    @Override
    public UUID initiative(WorkingGroup group) {
        return group.initiative();
    }
}
