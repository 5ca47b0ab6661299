package org.hito.firms.deal;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.firms.event.Encounter;
import org.hito.firms.event.EncounterChange.About;
import org.hito.firms.event.EncounterChanges;
import org.hito.firms.event.Encounters;
import org.hito.form.FieldError;
import org.hito.workflow.task.CommandForm;
import org.hito.workflow.task.FormPrefill;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Corrects or removes a contact that was agreed at a firm event. */
@CommandRoute(
        name = "correct-contact",
        summary = "Correct or remove an agreed contact",
        page = "/agreed-contacts/{id}/correction",
        operation = "encounterChange_correctContact",
        notice = "encounter.correct-contact.done")
@CommandForm(title = "encounter.correct-contact", branching = true)
@Irreversible(value = "confirm.remove-result", field = "action", option = "REMOVE")
public class CorrectContact extends CorrectResult<AgreedContact, CorrectContactForm> {
    private final JsonMapper json;

    CorrectContact(
            Encounters encounters, EncounterChanges changes, EncounterFirms firms, DealTable table, JsonMapper json) {
        super(About.CONTACT, CorrectContactForm.class, encounters, changes, firms, table);
        this.json = json;
    }

    @Override
    @Nullable
    UUID encounterOf(UUID id) {
        return table.encounterOfContact(id);
    }

    @Override
    AgreedContact find(Encounter encounter, UUID id) {
        return table.contacts(encounter.id()).stream()
                .filter(it -> it.id().equals(id))
                .findFirst()
                .orElseThrow(Encounters::unknown);
    }

    @Override
    FormPrefill as(AgreedContact it) {
        return FormPrefill.of(json.createObjectNode()
                .put("firm", it.firm().id().toString())
                .put("other", it.other().name())
                .put("agreed", it.agreed()));
    }

    @Override
    List<FieldError> wrong(Encounter encounter, AgreedContact before, CorrectContactForm form) {
        return firms.withItself(
                encounter.initiative(), requireNonNull(form.firm()), "other", requireNonNull(form.other()));
    }

    @Override
    AgreedContact corrected(Encounter encounter, AgreedContact before, CorrectContactForm form) {
        return new AgreedContact(
                before.id(),
                firms.firm(requireNonNull(form.firm())),
                firms.party(encounter.initiative(), requireNonNull(form.other())),
                requireNonNull(form.agreed()).strip(),
                before.at());
    }

    @Override
    void keep(AgreedContact now) {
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
        return DealTrail.terms(it);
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
