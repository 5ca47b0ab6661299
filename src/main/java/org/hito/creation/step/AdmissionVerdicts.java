package org.hito.creation.step;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.form.FormField;
import org.hito.form.FormListView;
import org.hito.organisation.enrolment.AdmissionPreview;
import org.hito.organisation.enrolment.BulkEnrolment;
import org.hito.organisation.enrolment.Eligibility;
import org.hito.organisation.listing.ListedParticipants;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.list.ParticipantVerdicts;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Shows for each row in a phase form's list of organisations whether it is eligible to participate.
 */
@Component
class AdmissionVerdicts implements ParticipantVerdicts {

    private final AdmissionPreview admission;
    private final BulkEnrolment bulkEnrolment;
    private final MessageSource messages;
    private final ListedParticipants listed;

    AdmissionVerdicts(
            AdmissionPreview admission,
            BulkEnrolment bulkEnrolment,
            MessageSource messages,
            ListedParticipants listed) {
        this.admission = admission;
        this.bulkEnrolment = bulkEnrolment;
        this.messages = messages;
        this.listed = listed;
    }

    @Override
    public Map<Integer, FormListView.Verdict> of(UUID initiative, FormField list, JsonNode rows) {
        boolean firmsOnly = FormField.flatten(list.children()).stream()
                .noneMatch(it -> it.key().equals("kind"));
        List<OrganisationFacts> facts = rows.valueStream()
                .map(it -> OrganisationFacts.read(it.path("name").asString(""), it, firmsOnly ? ActorKind.FIRM : null))
                .toList();
        Map<OrganisationFacts, AdmissionPreview.Outcome> outcomes = admission.of(
                initiative,
                facts.stream()
                        .filter(it -> !NameNormaliser.of(it.name()).isEmpty())
                        .toList(),
                listed.corrected(initiative, list.key(), rows));
        Map<Integer, FormListView.Verdict> verdicts = new HashMap<>();
        for (int i = 0; i < facts.size(); i++) {
            AdmissionPreview.Outcome outcome = outcomes.get(facts.get(i));
            if (outcome != null) {
                verdicts.put(i, verdict(outcome));
            }
        }
        return verdicts;
    }

    @Override
    public boolean mayImport(UUID initiative) {
        return bulkEnrolment.initiatives().stream().anyMatch(it -> it.id().equals(initiative));
    }

    private FormListView.Verdict verdict(AdmissionPreview.Outcome outcome) {
        List<String> reasons = outcome.reasons().stream()
                .map(code -> text("grid.reason." + code, Eligibility.messageKey(code)))
                .toList();
        String tone = switch (outcome.status()) {
            case ENROLLED -> "good";
            case INCOMPLETE, REQUESTED, TO_DECIDE -> "warm";
            case NOT_ELIGIBLE, DECLINED, DROPPED, LEFT -> "bad";
        };
        return new FormListView.Verdict(
                text("grid.verdict." + outcome.status(), "status." + outcome.status()), tone, reasons);
    }

    /** Prefers the grid's own short text to the general one. */
    private String text(String key, String fallbackKey) {
        return messages.getMessage(
                new DefaultMessageSourceResolvable(new String[] {key, fallbackKey}, fallbackKey),
                LocaleContextHolder.getLocale());
    }
}
