package org.hito.project.group;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Versioned;
import org.hito.council.round.roll.VotersOnProject;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.project.ProjectAuditEvents;
import org.hito.project.register.Project;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.Projects;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.core.annotation.Order;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The command with which an initiative's team changes the theme, purpose and members of a working group. Tasks claimed
 * by members who leave are released.
 */
@Order(2)
@CommandRoute(
        name = "form-working-group",
        summary = "Replace the theme, purpose and members of a working group",
        page = "/groups/{id}/change",
        api = "PUT /api/groups/{id}",
        operation = "workingGroup_change",
        notice = "project.group.changed")
@CommandForm(title = "project.group.change", lead = "project.group.change.lead")
public class ChangeWorkingGroup
        implements FormCommand<WorkingGroup, WorkingGroup>, Versioned<WorkingGroup>, Edit<WorkingGroup> {

    private final ProjectAccess access;
    private final WorkingGroups groups;
    private final Projects projects;
    private final VotersOnProject voters;
    private final People people;
    private final TaskOperations tasks;
    private final AuditLog auditLog;
    private final Candidates candidates;
    private final JsonMapper json;

    ChangeWorkingGroup(
            ProjectAccess access,
            WorkingGroups groups,
            Projects projects,
            VotersOnProject voters,
            People people,
            TaskOperations tasks,
            AuditLog auditLog,
            Candidates candidates,
            JsonMapper json) {
        this.access = access;
        this.groups = groups;
        this.projects = projects;
        this.voters = voters;
        this.people = people;
        this.tasks = tasks;
        this.auditLog = auditLog;
        this.candidates = candidates;
        this.json = json;
    }

    @Override
    public Permission permission(WorkingGroup group) {
        return access.permissionToChange(group);
    }

    @Override
    public Object state(WorkingGroup group) {
        return List.of(group.id(), group.theme(), group.purpose(), new TreeSet<>(group.members()));
    }

    @Override
    public ChangeLog changes(WorkingGroup group) {
        return ChangeLog.ofInitiative(group.initiative(), ProjectAuditEvents.GROUP_CHANGED)
                .about(group.id());
    }

    @Override
    public FormPrefill prefill(WorkingGroup group) {
        ObjectNode data = json.createObjectNode().put("theme", group.theme()).put("purpose", group.purpose());
        data.set("members", json.valueToTree(group.members()));
        return new FormPrefill(data, Map.of("people", candidates.options(group.members())));
    }

    @Override
    public WorkingGroup execute(WorkingGroup before, FormInput input) {
        UUID id = before.id();
        WorkingGroup group = input.validate(FormWorkingGroupForm.class).group(id, before.initiative());
        List<UUID> left = others(before, group);
        List<UUID> joined = others(group, before);
        mustNotVote(group, joined);
        groups.change(group);
        tasks.releaseClaims(left, "group", id);
        auditLog.record(entry(group, ProjectAuditEvents.GROUP_CHANGED)
                .with("was", before.theme())
                .with("joined", texts(joined))
                .with("left", texts(left))
                .reference(input.form().reference()));
        return group;
    }

    /**
     * Rejects a new member who may vote on one of the group's projects. A project's group never votes on it, and the voters
     * are fixed when a round opens.
     */
    private void mustNotVote(WorkingGroup group, List<UUID> joined) {
        for (UUID id : joined.isEmpty() ? List.<UUID>of() : projects.running(group)) {
            Project project = projects.locked(id);
            joined.stream().filter(voters.of(id)::contains).findFirst().ifPresent(person -> {
                throw new StateConflict(
                        "problem.group-member-votes",
                        people.find(person).map(PersonView::displayName).orElse(""),
                        project.name());
            });
        }
    }

    /** Returns the members of the first group who are not in the second. */
    private static List<UUID> others(WorkingGroup one, WorkingGroup other) {
        return one.members().stream()
                .filter(it -> !other.members().contains(it))
                .toList();
    }

    private static List<String> texts(List<UUID> ids) {
        return ids.stream().map(UUID::toString).toList();
    }

    static AuditEntry entry(WorkingGroup group, String event) {
        return AuditEntry.of(AuditStream.initiative(group.initiative()), event)
                .with("group", group.id().toString())
                .with("theme", group.theme());
    }
}
