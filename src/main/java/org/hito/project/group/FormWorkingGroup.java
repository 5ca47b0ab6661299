package org.hito.project.group;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.platform.BadInput;
import org.hito.project.register.ProjectAccess;
import org.hito.project.register.WorkingGroup;
import org.hito.project.register.WorkingGroups;
import org.hito.workflow.task.FormPrefill;
import org.hito.workflow.task.StartForms;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Director and professional form a working group of people whom they name. */
@Component
public class FormWorkingGroup extends StartForms.About<WorkingGroup> {

    static final String FORM = "form-working-group";

    private final ProjectAccess access;
    private final WorkingGroups groups;
    private final Candidates candidates;
    private final JsonMapper json;
    private final Trail trail;
    private final Clock clock;

    FormWorkingGroup(
            StartForms forms,
            ProjectAccess access,
            WorkingGroups groups,
            Candidates candidates,
            JsonMapper json,
            Trail trail,
            Clock clock) {
        super(forms);
        this.access = access;
        this.groups = groups;
        this.candidates = candidates;
        this.json = json;
        this.trail = trail;
        this.clock = clock;
    }

    @Override
    public String formId() {
        return FORM;
    }

    /** For a new group of an initiative, or for a group that is there, with what it has. */
    @Override
    public FormPrefill prefill(@Nullable UUID about) {
        if (about == null) {
            throw new BadInput("problem.form-needs-initiative");
        }
        WorkingGroup group = groups.find(about).orElse(null);
        if (group == null) {
            access.mustFormGroups(about);
            return new FormPrefill(null, Map.of("people", candidates.options(List.of())));
        }
        access.mustChange(group);
        ObjectNode data = json.createObjectNode();
        data.put("theme", group.theme());
        data.put("purpose", group.purpose());
        data.set("members", json.valueToTree(group.members()));
        return new FormPrefill(data, Map.of("people", candidates.options(group.members())));
    }

    @Override
    @Transactional
    public WorkingGroup submitted(UUID initiative, ObjectNode sent) {
        StartForms.Filled<FormWorkingGroupForm> filled =
                forms.accept(handed(initiative), sent, initiative, FormWorkingGroupForm.class);
        return formed(initiative, filled.form(), filled.handed().form().reference());
    }

    /** The same by a task of its team, which holds the answers to its own form. */
    @Transactional(propagation = Propagation.MANDATORY)
    public WorkingGroup execute(UUID initiative, FormWorkingGroupForm form) {
        return formed(initiative, form, null);
    }

    private WorkingGroup formed(UUID initiative, FormWorkingGroupForm form, @Nullable String reference) {
        WorkingGroup group = form.group(UUID.randomUUID(), initiative);
        groups.add(group, clock.instant());
        trail.record(TrailEntry.of(AuditStream.initiative(initiative), "project.group-formed")
                .with("group", group.id().toString())
                .with("theme", group.theme())
                .with("members", group.members().stream().map(UUID::toString).toList())
                .reference(reference));
        return group;
    }
}
