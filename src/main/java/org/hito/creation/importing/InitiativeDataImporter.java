package org.hito.creation.importing;

import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.hito.creation.phase.Registrations;
import org.hito.finance.contribution.FormContributions;
import org.hito.finance.contribution.PhaseContributions;
import org.hito.form.FormDataValidator;
import org.hito.organisation.register.Commitment;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.register.ParticipantRegister;
import org.hito.organisation.register.ParticipantTaxIds;
import org.hito.platform.CurrentUser;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.task.answer.FormEntries;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Stores the participants, commitments, funding and plan of an imported initiative, as if its team had entered them in
 * the normal forms. It also saves them as answers to those forms, to prefill later ones.
 */
@Component
class InitiativeDataImporter {

    private final ParticipantRegister register;
    private final ParticipantTaxIds taxIds;
    private final PhaseContributions contributions;
    private final Registrations registrations;
    private final FormEntries entries;
    private final DeployedForms forms;
    private final CurrentUser currentUser;
    private final JsonMapper json;
    private final Clock clock;

    InitiativeDataImporter(
            ParticipantRegister register,
            ParticipantTaxIds taxIds,
            PhaseContributions contributions,
            Registrations registrations,
            FormEntries entries,
            DeployedForms forms,
            CurrentUser currentUser,
            JsonMapper json,
            Clock clock) {
        this.register = register;
        this.taxIds = taxIds;
        this.contributions = contributions;
        this.registrations = registrations;
        this.entries = entries;
        this.forms = forms;
        this.currentUser = currentUser;
        this.json = json;
        this.clock = clock;
    }

    void importData(UUID initiative, BringInInitiativeForm form, ObjectNode data) {
        registrations.save(initiative, forms.latest(Registrations.FORM), registration(form, data));
        UnaryOperator<String> registered = registerTaxIds(initiative, form);
        List<OrganisationFacts> participants = orEmpty(form.actors()).stream()
                .map(it -> it.facts(registered.apply(it.name())))
                .toList();
        if (!participants.isEmpty()) {
            register.register(initiative, participants);
            saveAnswers(initiative, "identify-actors", "actors", asRegistered(data.path("actors"), "name", registered));
        }
        List<Commitment> commitments = orEmpty(form.commitments()).stream()
                .map(it -> new Commitment(
                        registered.apply(it.actor()),
                        it.kindOfCommitment(),
                        it.description(),
                        it.hoursPerMonth(),
                        it.amount(),
                        it.currency(),
                        it.signatory(),
                        it.until()))
                .toList();
        if (!commitments.isEmpty()) {
            contributions.recordCommitments(
                    initiative, commitments, form.decidedM1(), FormContributions.Effect.CORRECTION);
            saveAnswers(
                    initiative,
                    "record-commitments",
                    "commitments",
                    asRegistered(data.path("commitments"), "actor", registered));
        }
        List<PhaseContributions.SecuredResource> money = orEmpty(form.cash()).stream()
                .map(it -> new PhaseContributions.SecuredResource(
                        registered.apply(it.contributor()),
                        it.source(),
                        null,
                        it.amount(),
                        it.currency(),
                        it.status(),
                        it.from(),
                        it.until(),
                        it.purpose()))
                .toList();
        if (!money.isEmpty()) {
            contributions.recordResources(initiative, money, FormContributions.Effect.CORRECTION);
            saveAnswers(
                    initiative, "secure-resources", "cash", asRegistered(data.path("cash"), "contributor", registered));
        }
        if (!orEmpty(form.actions()).isEmpty()) {
            saveAnswers(initiative, "plan-actions", "actions", data.path("actions"));
            if (form.phase() == Standing.OPERATING) {
                schedule(initiative, data.path("actions"));
            }
        }
    }

    /** Registers the participants that have a tax id. The result maps their names in the form to their names in the register. */
    private UnaryOperator<String> registerTaxIds(UUID initiative, BringInInitiativeForm form) {
        Map<String, String> names = new HashMap<>();
        for (BringInInitiativeForm.ParticipantRow participant : orEmpty(form.actors())) {
            Optional.ofNullable(participant.taxId())
                    .flatMap(TaxId::read)
                    .map(it -> taxIds.register(participant.facts(participant.name()), it.taxId(), initiative))
                    .ifPresent(it -> names.put(NameNormaliser.withoutLegalForm(participant.name()), it));
        }
        return name -> names.getOrDefault(NameNormaliser.withoutLegalForm(name), name);
    }

    /** The forms of the phases identify an organisation by its registered name alone. */
    private static JsonNode asRegistered(JsonNode rows, String nameField, UnaryOperator<String> registered) {
        JsonNode copy = rows.deepCopy();
        for (JsonNode row : copy) {
            ((ObjectNode) row)
                    .put(nameField, registered.apply(row.path(nameField).asString("")))
                    .remove("taxId");
        }
        return copy;
    }

    /** Stores the actions as the schedule of phase IV, from which the initiative's first year starts. */
    private void schedule(UUID initiative, JsonNode actions) {
        ArrayNode priorities = json.createArrayNode();
        ArrayNode activities = json.createArrayNode();
        for (JsonNode it : actions) {
            priorities
                    .addObject()
                    .put("rank", priorities.size())
                    .set("activity", it.path("action"))
                    .set("axis", it.path("axis"));
            ObjectNode activity = (ObjectNode) it.deepCopy();
            activity.remove("axis");
            activity.set("activity", activity.remove("action"));
            activities.add(activity);
        }
        saveAnswers(initiative, "prioritise-activities", "priorities", priorities);
        saveAnswers(initiative, "schedule-activities", "activities", activities);
    }

    /** Does the same for an initiative that is later corrected to operating; an existing schedule is unchanged. */
    void scheduleAsPlanned(UUID initiative) {
        if (entries.newest(initiative, "schedule-activities").isEmpty()) {
            entries.newest(initiative, "plan-actions")
                    .ifPresent(it -> schedule(initiative, it.data().path("actions")));
        }
    }

    private void saveAnswers(UUID initiative, String form, String list, JsonNode rows) {
        ObjectNode answers = json.createObjectNode();
        answers.set(list, rows);
        entries.addImported(initiative, forms.latest(form), answers, currentUser.person(), clock.instant());
    }

    /** Builds the registration answers that the initiative would have had. */
    private ObjectNode registration(BringInInitiativeForm form, ObjectNode data) {
        ObjectNode registration =
                FormDataValidator.carriedOver(forms.latest(Registrations.FORM).schema(), data);
        form.planned().forEach((phase, day) -> registration.put("planned" + phase.milestone(), day.toString()));
        return registration;
    }

    private static <T> List<T> orEmpty(@Nullable List<T> rows) {
        return rows == null ? List.of() : rows;
    }
}
