package org.hito.firms.deal;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.ChangeLog;
import org.hito.command.CommandRoute;
import org.hito.command.Edit;
import org.hito.command.Irreversible;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.firms.FirmAuditEvents;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventChange;
import org.hito.firms.event.FirmEventChange.About;
import org.hito.firms.event.FirmEventChanges;
import org.hito.firms.event.FirmEvents;
import org.hito.platform.Permission;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.command.FormCommand;
import org.hito.workflow.task.command.FormInput;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Corrects or removes the record that two parties at a firm event agreed to follow up. */
@CommandRoute(
        name = "correct-contact",
        summary = "Correct or remove an agreed contact",
        page = "/agreed-contacts/{id}/correction",
        operation = "encounterChange_correctContact",
        notice = "encounter.correct-contact.done")
@CommandForm(title = "encounter.correct-contact", branching = true)
@Irreversible(value = "confirm.remove-result", field = "action", option = "REMOVE")
@LocksInitiative("SELECT e.initiative FROM encounter_contact c JOIN encounter e ON e.id = c.encounter WHERE c.id = :id")
class CorrectContact
        implements FormCommand<CorrectContact.Recorded, FirmEventChange>,
                SubjectLoader<CorrectContact.Recorded>,
                Edit<CorrectContact.Recorded> {

    /** An agreed contact and the firm event that it belongs to. */
    public record Recorded(FirmEvent encounter, AgreedContact contact) {}

    private final FirmEvents firmEvents;
    private final FirmEventChanges changes;
    private final DealParties parties;
    private final DealTable table;

    CorrectContact(FirmEvents firmEvents, FirmEventChanges changes, DealParties parties, DealTable table) {
        this.firmEvents = firmEvents;
        this.changes = changes;
        this.parties = parties;
        this.table = table;
    }

    @Override
    public Recorded find(Target target) {
        UUID id = target.id("problem.encounter-not-found");
        FirmEvent firmEvent = firmEvents.get(table.firmEventOfContact(id).orElseThrow(FirmEvents::notFound));
        return table.contacts(firmEvent.id()).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .map(it -> new Recorded(firmEvent, it))
                .orElseThrow(FirmEvents::notFound);
    }

    @Override
    public String page(Recorded recorded) {
        return firmEvents.page(recorded.encounter());
    }

    @Override
    public String title(Recorded recorded) {
        return recorded.encounter().name();
    }

    @Override
    public Permission permission(Recorded recorded) {
        return parties.permission(recorded.encounter());
    }

    @Override
    public ChangeLog changes(Recorded recorded) {
        return ChangeLog.ofInitiative(recorded.encounter().initiative(), FirmAuditEvents.CONTACT_CORRECTED)
                .about(recorded.contact().id());
    }

    @Override
    public FormPrefill prefill(Recorded recorded) {
        AgreedContact contact = recorded.contact();
        ObjectNode data = JsonNodeFactory.instance
                .objectNode()
                .put("firm", contact.firm().id().toString())
                .put("other", contact.other().name())
                .put("agreed", contact.agreed());
        return new FormPrefill(data, Map.of("firms", parties.options(recorded.encounter())));
    }

    @Override
    public FirmEventChange execute(Recorded recorded, FormInput input) {
        FirmEvent firmEvent = recorded.encounter();
        AgreedContact before = recorded.contact();
        CorrectContactForm form = input.validate(CorrectContactForm.class);
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        details.put(DealAuditWriter.CONTACT, before.id().toString());
        if (form.action() == CorrectContactForm.Action.REMOVE) {
            table.removeContact(before.id());
            return changes.keep(
                    firmEvent, About.CONTACT, before.firm().name(), answers(before), null, details, form.grounds());
        }
        String firm = requireNonNull(form.firm());
        String other = requireNonNull(form.other());
        input.reject(parties.rejectSameParty(firmEvent.initiative(), firm, "other", other));
        AgreedContact now = new AgreedContact(
                before.id(),
                parties.firm(firm),
                parties.party(firmEvent.initiative(), other),
                requireNonNull(form.agreed()).strip(),
                before.at());
        table.correct(now);
        details.put(DealAuditWriter.TERMS, DealAuditWriter.terms(now));
        return changes.keep(
                firmEvent, About.CONTACT, now.firm().name(), answers(before), answers(now), details, form.grounds());
    }

    /** The values by form key, in the form's order. */
    private static Map<String, @Nullable String> answers(AgreedContact it) {
        Map<String, @Nullable String> answers = new LinkedHashMap<>();
        answers.put("firm", it.firm().name());
        answers.put("other", it.other().name());
        answers.put("agreed", it.agreed());
        return answers;
    }
}
