package org.hito.creation.step;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.GridView;
import org.hito.organisation.enrolment.AdmissionPreview;
import org.hito.organisation.enrolment.Eligibility;
import org.hito.organisation.register.ActorKind;
import org.hito.organisation.register.ChainLink;
import org.hito.organisation.register.OrganisationFacts;
import org.hito.organisation.sheet.OrganisationRowsReader;
import org.hito.platform.NameNormaliser;
import org.hito.spreadsheet.upload.UploadedFile;
import org.hito.workflow.task.GridRows;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.DefaultMessageSourceResolvable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/**
 * Supports the editable tables of organisations in the phase forms: imports rows from a spreadsheet, and shows for each row
 * whether the organisation is eligible to participate.
 */
@Component
class ParticipantGridRows implements GridRows {

    private final OrganisationRowsReader reader;
    private final AdmissionPreview admission;
    private final MessageSource messages;

    ParticipantGridRows(OrganisationRowsReader reader, AdmissionPreview admission, MessageSource messages) {
        this.reader = reader;
        this.admission = admission;
        this.messages = messages;
    }

    @Override
    public GridRows.Imported read(FormField list, JsonNode existing, UploadedFile file) {
        return reader.read(list, existing, file);
    }

    @Override
    public Map<Integer, GridView.Verdict> verdicts(UUID initiative, FormField list, JsonNode rows) {
        boolean firmsOnly = FormField.flatten(list.children()).stream()
                .noneMatch(it -> it.key().equals("kind"));
        List<OrganisationFacts> facts =
                rows.valueStream().map(it -> facts(it, firmsOnly)).toList();
        Map<OrganisationFacts, AdmissionPreview.Outcome> outcomes = admission.of(
                initiative,
                facts.stream()
                        .filter(it -> !NameNormaliser.of(it.name()).isEmpty())
                        .toList());
        Map<Integer, GridView.Verdict> verdicts = new HashMap<>();
        for (int i = 0; i < facts.size(); i++) {
            AdmissionPreview.Outcome outcome = outcomes.get(facts.get(i));
            if (outcome != null) {
                verdicts.put(i, verdict(outcome));
            }
        }
        return verdicts;
    }

    private static OrganisationFacts facts(JsonNode row, boolean firmsOnly) {
        String municipality = row.path("municipality").asString("").strip();
        return new OrganisationFacts(
                row.path("name").asString(""),
                firmsOnly ? ActorKind.FIRM : constant(ActorKind.values(), row.path("kind")),
                constant(ChainLink.values(), row.path("chainLink")),
                null,
                null,
                municipality.isEmpty() ? null : municipality,
                null,
                null,
                OrganisationFacts.ticked(row.path("constituted").asBoolean(false)));
    }

    private static <E extends Enum<E>> @Nullable E constant(E[] constants, JsonNode value) {
        return Stream.of(constants)
                .filter(it -> it.name().equals(value.asString("")))
                .findFirst()
                .orElse(null);
    }

    private GridView.Verdict verdict(AdmissionPreview.Outcome outcome) {
        List<String> reasons = outcome.reasons().stream()
                .map(code -> text("grid.reason." + code, Eligibility.messageKey(code)))
                .toList();
        String tone =
                switch (outcome.status()) {
                    case ENROLLED -> "good";
                    case INCOMPLETE, REQUESTED, TO_DECIDE -> "warm";
                    case NOT_ELIGIBLE, DECLINED, DROPPED, LEFT -> "bad";
                };
        return new GridView.Verdict(
                text("grid.verdict." + outcome.status(), "status." + outcome.status()), tone, reasons);
    }

    /** Prefers the grid's own short text to the general one. */
    private String text(String key, String fallbackKey) {
        return messages.getMessage(
                new DefaultMessageSourceResolvable(new String[] {key, fallbackKey}, fallbackKey),
                LocaleContextHolder.getLocale());
    }
}
