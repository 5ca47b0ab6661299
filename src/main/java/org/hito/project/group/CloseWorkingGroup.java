package org.hito.project.group;

import java.time.Clock;
import org.hito.audit.AuditLog;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.command.ReasonRequest;
import org.hito.platform.Permission;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;

/** Closes a working group. It takes no new projects, and its current projects continue. */
@CommandRoute(
        name = "close-working-group",
        summary = "Close a working group, with reasons",
        page = "/groups/{id}/close",
        operation = "workingGroup_close",
        notice = "project.group.closed")
@Irreversible("confirm.close-group")
class CloseWorkingGroup implements InputCommand<WorkingGroup, ReasonRequest, None> {

    private final ProjectAccess access;
    private final WorkingGroups groups;
    private final AuditLog auditLog;
    private final Clock clock;

    CloseWorkingGroup(ProjectAccess access, WorkingGroups groups, AuditLog auditLog, Clock clock) {
        this.access = access;
        this.groups = groups;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @Override
    public Permission permission(WorkingGroup group) {
        return access.permissionToChange(group);
    }

    @Override
    public None execute(WorkingGroup group, ReasonRequest input, InputCheck check) {
        String grounds = check.grounds(input.grounds());
        check.validate();
        groups.close(group.id(), clock.instant());
        auditLog.record(
                ChangeWorkingGroup.entry(group, ProjectAuditEvents.GROUP_CLOSED).with("grounds", grounds));
        return None.NONE;
    }
}
