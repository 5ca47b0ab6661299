package org.hito.project.group;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.form.FormOption;
import org.hito.initiative.Initiative;
import org.hito.platform.Permission;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** The command with which an initiative's team creates a working group and chooses its members. */
@Order(1)
@CommandRoute(
        name = "form-working-group",
        summary = "Form a working group",
        page = "/initiatives/{id}/groups/new",
        api = "POST /api/initiatives/{id}/groups",
        operation = "group_form",
        status = HttpStatus.CREATED,
        notice = "project.group.formed",
        back = "/initiatives/{id}/groups")
@CommandForm(title = "project.group", lead = "project.group.lead")
public class FormWorkingGroup implements FormCommand<Initiative, WorkingGroup> {

    private final ProjectAccess access;
    private final WorkingGroups groups;
    private final Candidates candidates;
    private final AuditLog auditLog;
    private final Clock clock;

    FormWorkingGroup(
            ProjectAccess access, WorkingGroups groups, Candidates candidates, AuditLog auditLog, Clock clock) {
        this.access = access;
        this.groups = groups;
        this.candidates = candidates;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    @Override
    public Permission permission(Initiative initiative) {
        return access.permissionToFormGroups(initiative.id());
    }

    @Override
    public FormPrefill prefill(Initiative initiative) {
        return new FormPrefill(null, options());
    }

    /** The people who can become members of a new group. */
    public Map<String, List<FormOption>> options() {
        return Map.of("people", candidates.options(List.of()));
    }

    @Override
    public WorkingGroup execute(Initiative initiative, FormInput input) {
        return formed(
                initiative.id(),
                input.validate(FormWorkingGroupForm.class),
                input.form().reference());
    }

    @Override
    public Redirect redirect(Initiative initiative, WorkingGroup group, Redirect standard) {
        return standard.to("/groups/" + group.id());
    }

    @Override
    public String location(WorkingGroup group) {
        return "/api/groups/" + group.id();
    }

    /** Forms a group from the validated answers of a founding task. */
    @Transactional(propagation = Propagation.MANDATORY)
    public WorkingGroup execute(UUID initiative, FormWorkingGroupForm form) {
        return formed(initiative, form, null);
    }

    private WorkingGroup formed(UUID initiative, FormWorkingGroupForm form, @Nullable String reference) {
        WorkingGroup group = form.group(UUID.randomUUID(), initiative);
        groups.add(group, clock.instant());
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiative), ProjectAuditEvents.GROUP_FORMED)
                .with("group", group.id().toString())
                .with("theme", group.theme())
                .with("members", group.members().stream().map(UUID::toString).toList())
                .reference(reference));
        return group;
    }
}
