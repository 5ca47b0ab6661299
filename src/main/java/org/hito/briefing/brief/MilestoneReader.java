package org.hito.briefing.brief;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.briefing.brief.Brief.Line;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RoundAccess;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.phase.Registrations;
import org.hito.document.Documents;
import org.hito.form.FormDocument;
import org.hito.form.FormDocuments;
import org.hito.form.FormSchema;
import org.hito.form.FormValues;
import org.hito.workflow.task.AnswerDifferences;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Extracts the facts for a council member's voting brief from a milestone's dossier: the form answers that an
 * initiative submits at the end of a phase. Only the answers of steps that changed since the last decided submission are
 * rendered.
 */
@Component
class MilestoneReader implements SubmissionReader {

    private static final String ANSWERS_FORM = "answer-remarks";
    private static final List<String> LEVELS = List.of("LOW", "MEDIUM", "HIGH");
    private static final int SHORT_HASH = 8;

    private final VisibleDossiers dossiers;
    private final RoundAccess rounds;
    private final FormTitles forms;
    private final Documents documents;
    private final JsonMapper json;
    private final MessageSource messages;
    private final BriefTexts texts;
    private final FrozenDossiers frozen;
    private final AnswerDifferences differences;

    MilestoneReader(
            VisibleDossiers dossiers,
            RoundAccess rounds,
            FormTitles forms,
            Documents documents,
            JsonMapper json,
            MessageSource messages,
            BriefTexts texts,
            FrozenDossiers frozen,
            AnswerDifferences differences) {
        this.dossiers = dossiers;
        this.rounds = rounds;
        this.forms = forms;
        this.documents = documents;
        this.json = json;
        this.messages = messages;
        this.texts = texts;
        this.frozen = frozen;
        this.differences = differences;
    }

    @Override
    public ItemKind kind() {
        return ItemKind.MILESTONE;
    }

    @Override
    public Optional<Facts> read(Item item, UUID initiative) {
        List<FrozenDossier> submitted = dossiers.submitted(dossiers.initiative(initiative)).stream()
                .filter(it -> it.phase() == item.phase() && it.round() <= item.submission())
                .toList();
        if (submitted.isEmpty()) {
            return Optional.empty();
        }
        FrozenDossier current = submitted.get(submitted.size() - 1);
        if (!current.item().equals(item.id())) {
            rounds.requireDocumentAccess(current.item());
        }
        JsonNode content = json.readTree(current.content());
        FrozenDossier earlier =
                frozen.lastDecided(initiative, current.phase(), current.round()).orElse(null);
        return Optional.of(new Facts(
                List.of(),
                gaps(content),
                outdatedReviews(initiative, content),
                risks(content),
                it -> it.phase() == item.phase(),
                earlier != null && rounds.mayReadDocuments(earlier.item()) ? compare(earlier, content) : null));
    }

    /** The gaps as the director justified them or, without that step, the findings of the failed checks. */
    private List<Line> gaps(JsonNode dossier) {
        List<JsonNode> failed = dossier.path("checks")
                .valueStream()
                .filter(it -> !it.path("met").asBoolean(true))
                .toList();
        List<Line> justified = data(steps(dossier), "justify-gaps")
                .path("gaps")
                .valueStream()
                .map(it -> Line.of(it.path("gap").asString("")))
                .toList();
        if (!failed.isEmpty() && !justified.isEmpty()) {
            return justified;
        }
        return failed.stream()
                .flatMap(it -> it.path("reasons").valueStream())
                .map(it -> it.asString(""))
                .map(key -> Line.of(
                        Objects.requireNonNull(messages.getMessage(key, null, key, LocaleContextHolder.getLocale()))))
                .toList();
    }

    private List<Line> outdatedReviews(UUID initiative, JsonNode dossier) {
        return dossier.path("entries")
                .valueStream()
                .filter(it -> it.has("changedSince"))
                .map(it -> Line.of(
                        forms.schema(
                                        it.path("deployment").asString(""),
                                        it.path("form").asString(""))
                                .title(),
                        SubmissionReader.questions(differences.changedSince(initiative, it))))
                .toList();
    }

    private List<Line> risks(JsonNode dossier) {
        return data(steps(dossier), "submit-milestone")
                .path("risks")
                .valueStream()
                .sorted(Comparator.comparingInt(it -> -level(it, "likelihood") * level(it, "impact")))
                .map(it -> new Line(
                        "",
                        it.path("risk").asString(""),
                        texts.get(
                                "brief.risk",
                                level(it, "likelihood"),
                                level(it, "impact"),
                                it.path("response").asString(""))))
                .toList();
    }

    /** From 1 to 3, or 0 if a regional form uses another scale. */
    private static int level(JsonNode risk, String field) {
        return LEVELS.indexOf(risk.path(field).asString("")) + 1;
    }

    private Previous compare(FrozenDossier earlier, JsonNode current) {
        Map<String, JsonNode> before = steps(json.readTree(earlier.content()));
        Map<String, JsonNode> after = steps(current);
        Map<String, Optional<FormDocument>> files = new HashMap<>();
        FormDocuments names = id -> files.computeIfAbsent(id, it -> file(earlier.initiative(), it));
        JsonNode answers = data(after, ANSWERS_FORM).path("remarks");
        return Previous.of(
                earlier.item(),
                changedSteps(before, after, names),
                changedSteps(after, before, names),
                current.path("remarks")
                        .valueStream()
                        .map(it -> answered(it, answers))
                        .toList());
    }

    private Line answered(JsonNode remark, JsonNode answers) {
        String answer =
                answers.path(remark.path("number").asInt(0) - 1).path("answer").asString("");
        return new Line(
                remark.path("institution").asString(""),
                remark.path("remark").asString(""),
                answer.isEmpty()
                        ? texts.get("creation.dossier.unanswered")
                        : texts.labelled("creation.dossier.answer", answer));
    }

    private LabelledValues changedSteps(
            Map<String, JsonNode> steps, Map<String, JsonNode> others, FormDocuments names) {
        LabelledValues values = new LabelledValues();
        steps.forEach((form, step) -> {
            if (!form.equals(ANSWERS_FORM)
                    && step.path("data") instanceof ObjectNode data
                    && !data.equals(data(others, form))) {
                FormSchema schema = forms.schema(step.path("deployment").asString(""), form);
                values.addAnswers(
                        schema.title(), FormValues.of(schema, data, names, messages, LocaleContextHolder.getLocale()));
            }
        });
        return values;
    }

    /** The hash reveals a file that was replaced by another of the same name. */
    private Optional<FormDocument> file(UUID initiative, String id) {
        return documents.views(initiative, List.of(id)).stream()
                .findFirst()
                .map(it -> new FormDocument(id, it.name() + " (" + it.sha256().substring(0, SHORT_HASH) + ")", "", ""));
    }

    private static Map<String, JsonNode> steps(JsonNode dossier) {
        Map<String, JsonNode> steps = new LinkedHashMap<>();
        steps.put(Registrations.FORM, dossier.path("registration"));
        dossier.path("entries").forEach(it -> steps.put(it.path("form").asString(""), it));
        return steps;
    }

    private static JsonNode data(Map<String, JsonNode> steps, String form) {
        return steps.getOrDefault(form, MissingNode.getInstance()).path("data");
    }
}
