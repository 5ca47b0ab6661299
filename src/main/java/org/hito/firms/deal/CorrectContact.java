package org.hito.firms.deal;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.LocksInitiative;
import org.hito.firms.event.FirmEvent;
import org.hito.firms.event.FirmEventChange.About;
import org.hito.firms.event.FirmEventChanges;
import org.hito.firms.event.FirmEvents;
import org.hito.form.FieldError;
import org.hito.workflow.task.command.CommandForm;
import org.hito.workflow.task.form.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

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
class CorrectContact extends CorrectFirmEventResult<AgreedContact, CorrectContactForm> {
    private final JsonMapper json;

    CorrectContact(
            FirmEvents firmEvents,
            FirmEventChanges changes,
            DealParties dealParties,
            DealTable table,
            JsonMapper json) {
        super(About.CONTACT, CorrectContactForm.class, firmEvents, changes, dealParties, table);
        this.json = json;
    }

    @Override
    @Nullable
    UUID firmEventOf(UUID id) {
        return table.firmEventOfContact(id);
    }

    @Override
    AgreedContact find(FirmEvent firmEvent, UUID id) {
        return table.contacts(firmEvent.id()).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(FirmEvents::notFound);
    }

    @Override
    FormPrefill toPrefill(AgreedContact it) {
        return FormPrefill.of(json.createObjectNode()
                .put("firm", it.firm().id().toString())
                .put("other", it.other().name())
                .put("agreed", it.agreed()));
    }

    @Override
    List<FieldError> validate(FirmEvent firmEvent, AgreedContact before, CorrectContactForm form) {
        return parties.rejectSameParty(
                firmEvent.initiative(), requireNonNull(form.firm()), "other", requireNonNull(form.other()));
    }

    @Override
    AgreedContact corrected(FirmEvent firmEvent, AgreedContact before, CorrectContactForm form) {
        return new AgreedContact(
                before.id(),
                parties.firm(requireNonNull(form.firm())),
                parties.party(firmEvent.initiative(), requireNonNull(form.other())),
                requireNonNull(form.agreed()).strip(),
                before.at());
    }

    @Override
    void save(AgreedContact now) {
        table.correct(now);
    }

    @Override
    void remove(UUID id) {
        table.removeContact(id);
    }

    @Override
    String name(AgreedContact it) {
        return it.firm().name();
    }

    @Override
    Map<String, @Nullable Object> terms(AgreedContact it) {
        return DealAuditWriter.terms(it);
    }

    @Override
    Map<String, @Nullable String> answers(AgreedContact it) {
        Map<String, @Nullable String> answers = new LinkedHashMap<>();
        answers.put("firm", it.firm().name());
        answers.put("other", it.other().name());
        answers.put("agreed", it.agreed());
        return answers;
    }
}
