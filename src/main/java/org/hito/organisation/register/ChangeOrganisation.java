package org.hito.organisation.register;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.audit.AuditStream;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Versioned;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.CommandFormLayout;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.StartFormSubject;
import org.hito.workflow.task.form.TaskForms;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.ui.Model;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Replaces an organisation's data in the register. */
@CommandRoute(
        name = "register-actor",
        summary = "Replace an organisation's data",
        page = "/actors/{id}/change",
        api = "PUT /api/actors/{id}",
        operation = "actor_change",
        notice = "actor.changed")
@CommandForm(title = "actor.change.title", button = "actor.change.do", branching = true)
public class ChangeOrganisation
        implements FormCommand<Organisation, Organisation>, Versioned<Organisation>, Edit<Organisation> {

    private final Organisations organisations;
    private final OrganisationForm form;
    private final ApplicationEventPublisher events;
    private final JsonMapper json;

    ChangeOrganisation(
            Organisations organisations, OrganisationForm form, ApplicationEventPublisher events, JsonMapper json) {
        this.organisations = organisations;
        this.form = form;
        this.events = events;
        this.json = json;
    }

    @Override
    public Permission permission(Organisation organisation) {
        return organisations.permission();
    }

    @Override
    public Object state(Organisation organisation) {
        return List.of(organisation.id(), OrganisationTable.facts(organisation));
    }

    @Override
    public ChangeLog changes(Organisation organisation) {
        return ChangeLog.of(
                        AuditStream.SYSTEM,
                        OrganisationAuditEvents.ORGANISATION_CHANGED,
                        OrganisationAuditEvents.ORGANISATIONS_MERGED)
                .about(organisation.id());
    }

    /** Each organisation has its own draft of the form. */
    @Override
    public TaskForms.PreparedForm adjust(TaskForms.PreparedForm blank, Organisation organisation) {
        return blank.on(new StartFormSubject(null, null)).about(organisation.id(), formData(organisation));
    }

    /** The organisation's current data as answers to the form. */
    public ObjectNode formData(Organisation organisation) {
        Map<String, @Nullable Object> facts = OrganisationTable.facts(organisation);
        facts.put(
                "taxId",
                organisation.taxId() == null ? null : organisation.taxId().toString());
        facts.values().removeIf(Objects::isNull);
        if (organisation.kind() != ActorKind.FIRM) {
            facts.keySet().removeAll(List.of("size", "chainLinks", "anchor"));
        }
        return json.valueToTree(facts);
    }

    @Override
    public CommandFormLayout layout(CommandFormLayout standard, Organisation organisation, Model model) {
        return form.warnOfSimilar(standard, name -> newlySimilar(organisation, name));
    }

    /** Leaves out the organisations that are similar to the current name too: the user was warned of those before. */
    private List<Organisation> newlySimilar(Organisation organisation, String name) {
        if (name.equals(organisation.name())) {
            return List.of();
        }
        List<Organisation> before = organisations.similar(organisation);
        return organisations.similar(name).stream()
                .filter(it -> !it.id().equals(organisation.id()) && !before.contains(it))
                .toList();
    }

    @Override
    public Organisation execute(Organisation before, FormInput input) {
        if (organisations.mergedInto(before.id()).isPresent()) {
            throw StateConflict.harmless("problem.merged-already", before.name());
        }
        Organisation after = form.validate(input, before.id(), name -> newlySimilar(before, name));
        organisations.change(before, after);
        events.publishEvent(new OrganisationCorrected(before.id()));
        return after;
    }
}
