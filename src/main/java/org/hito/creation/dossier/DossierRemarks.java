package org.hito.creation.dossier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.council.comparison.NamedStep;
import org.hito.creation.phase.FormTitles;
import org.hito.document.Documents;
import org.hito.form.FormDocument;
import org.hito.form.FormDocuments;
import org.hito.form.FormValues;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the council's remarks in a dossier, each with its answer and the changes in the steps that it names. */
@Component
public class DossierRemarks {

    static final String ANSWERS_FORM = "answer-remarks";
    private static final int SHORT_HASH = 8;

    private final FrozenDossiers frozen;
    private final FormTitles forms;
    private final Documents documents;
    private final MessageSource messages;
    private final JsonMapper json;

    DossierRemarks(
            FrozenDossiers frozen, FormTitles forms, Documents documents, MessageSource messages, JsonMapper json) {
        this.frozen = frozen;
        this.forms = forms;
        this.documents = documents;
        this.messages = messages;
        this.json = json;
    }

    /** @param readable whether the reader may see the dossier of a matter, whose answers the changes would reveal */
    List<DossierView.Remark> of(UUID initiative, Phase phase, int round, JsonNode dossier, Predicate<UUID> readable) {
        boolean namesSteps = dossier.path("remarks").valueStream().anyMatch(it -> it.has("steps"));
        return of(dossier, namesSteps ? compareWithReturned(initiative, phase, round, readable) : null);
    }

    /** @param comparison null to list the named steps without their changes */
    public List<DossierView.Remark> of(JsonNode dossier, @Nullable DossierComparison comparison) {
        Map<String, JsonNode> steps = DossierComparison.steps(dossier);
        JsonNode answers = DossierComparison.entry(steps, ANSWERS_FORM).at("/data/remarks");
        return dossier.path("remarks")
                .valueStream()
                .map(it -> remark(it, answers, namedSteps(it, steps, comparison)))
                .toList();
    }

    /** The caller has checked that the user may read both dossiers. */
    public DossierComparison compare(FrozenDossier earlier, JsonNode later) {
        Map<String, Optional<FormDocument>> files = new HashMap<>();
        FormDocuments names = id -> files.computeIfAbsent(id, it -> file(earlier.initiative(), it));
        return new DossierComparison(
                json.readTree(earlier.content()),
                later,
                forms,
                (schema, data) -> FormValues.of(schema, data, names, messages, LocaleContextHolder.getLocale()));
    }

    private @Nullable DossierComparison compareWithReturned(
            UUID initiative, Phase phase, int round, Predicate<UUID> readable) {
        try {
            return frozen.find(initiative, phase, round)
                    .flatMap(later -> frozen.lastDecided(initiative, phase, round)
                            .filter(it -> readable.test(it.item()))
                            .map(it -> compare(it, json.readTree(later.content()))))
                    .orElse(null);
        } catch (JacksonException corrupted) {
            // The tamper comparison reports a corrupted dossier. The others must still open.
            return null;
        }
    }

    private static DossierView.Remark remark(JsonNode remark, JsonNode answers, List<NamedStep> steps) {
        int number = remark.path("number").asInt(0);
        String answer = answers.path(number - 1).path("answer").asString("");
        return new DossierView.Remark(
                number,
                remark.path("institution").asString(""),
                remark.path("remark").asString(""),
                answer.isEmpty() ? null : answer,
                steps);
    }

    private List<NamedStep> namedSteps(
            JsonNode remark, Map<String, JsonNode> steps, @Nullable DossierComparison comparison) {
        List<String> named =
                remark.path("steps").valueStream().map(it -> it.asString("")).toList();
        return steps.entrySet().stream()
                .filter(it -> named.contains(it.getKey()))
                .map(it -> namedStep(it.getKey(), it.getValue(), comparison))
                .toList();
    }

    private NamedStep namedStep(String form, JsonNode entry, @Nullable DossierComparison comparison) {
        String title = forms.schema(entry.path("deployment").asString(""), form).title();
        return comparison == null ? NamedStep.notCompared(form, title) : comparison.step(form, title);
    }

    /** The hash reveals a file that was replaced by another of the same name. */
    private Optional<FormDocument> file(UUID initiative, String id) {
        return documents.views(initiative, List.of(id)).stream()
                .findFirst()
                .map(it -> new FormDocument(id, it.name() + " (" + it.sha256().substring(0, SHORT_HASH) + ")", "", ""));
    }
}
