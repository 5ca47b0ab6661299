package org.hito.creation.dossier;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.RuleMessage;
import org.hito.creation.check.Figures;
import org.hito.creation.check.NotAssessedReason;
import org.hito.creation.check.PhaseCheck;
import org.hito.creation.dossier.DossierView.Section;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.phase.Registrations;
import org.hito.creation.phase.TeamOptions;
import org.hito.creation.revision.RevisedStep;
import org.hito.document.Documents;
import org.hito.form.FormDocument;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.FormValues;
import org.hito.form.SeatPlaceholders;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.organisation.register.FormerNames;
import org.hito.platform.text.NameNormaliser;
import org.hito.workflow.task.answer.AnswerDifferences;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Builds the {@link DossierView} of a live or frozen dossier, with the labels of its forms. */
@Component
public class ReadDossier {

    private final DossierContent content;
    private final DossierVerifier dossierVerifier;
    private final FormTitles forms;
    private final DossierCharts dossierCharts;
    private final DossierOpinions opinions;
    private final Documents documents;
    private final People people;
    private final TeamOptions options;
    private final FormerNames formerNames;
    private final MessageSource messages;
    private final JsonMapper json;
    private final AnswerDifferences differences;
    private final DossierRemarks remarks;
    private final RoundAccess rounds;

    ReadDossier(
            DossierContent content,
            DossierVerifier dossierVerifier,
            FormTitles forms,
            DossierCharts dossierCharts,
            DossierOpinions opinions,
            Documents documents,
            People people,
            TeamOptions options,
            FormerNames formerNames,
            MessageSource messages,
            JsonMapper json,
            AnswerDifferences differences,
            DossierRemarks remarks,
            RoundAccess rounds) {
        this.content = content;
        this.dossierVerifier = dossierVerifier;
        this.forms = forms;
        this.dossierCharts = dossierCharts;
        this.opinions = opinions;
        this.documents = documents;
        this.people = people;
        this.options = options;
        this.formerNames = formerNames;
        this.messages = messages;
        this.json = json;
        this.differences = differences;
        this.remarks = remarks;
        this.rounds = rounds;
    }

    /** Returns the work done so far for the next submission, or the content of the last submission. */
    public DossierView live(Initiative initiative, Phase phase) {
        int submitted = initiative.milestone(phase).round();
        int round = initiative.milestone(phase).status().open() ? submitted + 1 : submitted;
        JsonNode work = content.of(initiative, phase, round);
        return view(
                initiative.id(),
                phase,
                round,
                null,
                work,
                dossierVerifier.changed(initiative.id(), work),
                rounds::mayReadDocuments);
    }

    public DossierView frozen(FrozenDossier dossier) {
        return frozen(dossier, rounds::mayReadDocuments);
    }

    /** @param readable whether the reader may see the dossier of an earlier matter */
    DossierView frozen(FrozenDossier dossier, Predicate<UUID> readable) {
        JsonNode submitted = json.readTree(dossier.content());
        Set<String> changed = dossierVerifier.changed(dossier.initiative(), submitted);
        return view(
                dossier.initiative(),
                dossier.phase(),
                dossier.round(),
                new DossierView.Submitted(
                        dossier.at(),
                        dossier.item().toString(),
                        dossier.sha256(),
                        dossierVerifier.intact(dossier, changed)),
                submitted,
                changed,
                readable);
    }

    /** A step of an approved revision, which belongs to no dossier. */
    Section revised(UUID initiative, RevisedStep step) {
        ObjectNode entry = json.createObjectNode()
                .put("deployment", step.deployment())
                .put("at", step.approvedAt().toString())
                .set("data", step.data());
        return section(initiative, step.form(), step.form(), entry, Map.of(), Map.of(), Set.of());
    }

    private DossierView view(
            UUID initiative,
            Phase phase,
            int round,
            DossierView.@Nullable Submitted submitted,
            JsonNode dossier,
            Set<String> changed,
            Predicate<UUID> readable) {
        List<Section> sections = new ArrayList<>();
        JsonNode registration = dossier.path("registration");
        // a submitted dossier shows the names that it was submitted with
        Map<String, String> renamed = submitted == null ? formerNames.currentNames(initiative) : Map.of();
        // people are stored by username and shown by name
        Map<String, List<FormOption>> team = options.all();
        if (registration.isObject()) {
            sections.add(
                    section(initiative, Registrations.FORM, Registrations.FORM, registration, team, renamed, changed));
        }
        for (JsonNode entry : dossier.path("entries")) {
            sections.add(section(
                    initiative,
                    entry.path("form").asString(""),
                    entry.path("step").asString(""),
                    entry,
                    team,
                    renamed,
                    changed));
        }
        return new DossierView(
                phase,
                round,
                submitted,
                sections,
                checks(dossier),
                remarks.of(initiative, phase, round, dossier, readable),
                opinions.read(dossier, it -> differences.changedSince(initiative, it)),
                waivers(dossier));
    }

    private Section section(
            UUID initiative,
            String form,
            String step,
            JsonNode entry,
            Map<String, List<FormOption>> names,
            Map<String, String> renamed,
            Set<String> changed) {
        FormSchema schema =
                forms.schema(entry.path("deployment").asString(""), form).withOptions(names);
        ObjectNode data = (ObjectNode) entry.path("data");
        return new Section(
                form,
                step,
                schema.title(),
                Instant.parse(entry.path("at").asString("")),
                author(entry.path("author").asString("")),
                entry.path("earlierVersions").asInt(0),
                FormValues.of(
                        schema,
                        withCurrentNames(schema, data, renamed),
                        id -> document(initiative, id, changed.contains(id)),
                        messages,
                        locale()),
                new SeatPlaceholders(messages).removedFrom(form, data),
                dossierCharts.of(schema, data),
                List.of(),
                null,
                entry.has("changedSince"),
                differences.changedSince(initiative, entry),
                entry.path("task").asString(null));
    }

    /** Shows each renamed organisation with its current name and the name that was typed. */
    private ObjectNode withCurrentNames(FormSchema schema, ObjectNode data, Map<String, String> renamed) {
        return renamed.isEmpty()
                ? data
                : NamedOrganisations.renamed(schema, data, typed -> {
                    String now = renamed.get(NameNormaliser.of(typed));
                    return now == null || NameNormaliser.of(now).equals(NameNormaliser.of(typed))
                            ? typed
                            : messages.getMessage("creation.dossier.called-now", new Object[] {now, typed}, locale());
                });
    }

    /** The checks in a dossier's content, in the user's language. */
    public List<DossierView.Check> checks(JsonNode dossier) {
        List<DossierView.Check> checks = new ArrayList<>();
        for (JsonNode check : dossier.path("checks")) {
            checks.add(new DossierView.Check(
                    PhaseCheck.Kind.valueOf(check.path("kind").asString("")),
                    check.path("met").asBoolean(false),
                    check.path("reasons").size() == 1
                            && NotAssessedReason.is(
                                    check.path("reasons").path(0).asString("")),
                    sentences(check.path("reasons")),
                    figures(check),
                    check.path("source").asString(""),
                    sentences(check.path("unjustified"))));
        }
        return checks;
    }

    private Map<String, List<String>> figures(JsonNode check) {
        Map<String, List<String>> figures = new LinkedHashMap<>();
        for (JsonNode reason : check.path("reasons")) {
            List<RuleMessage> counted = check.path("figures")
                    .path(reason.asString(""))
                    .valueStream()
                    .map(it -> json.treeToValue(it, RuleMessage.class))
                    .toList();
            if (!counted.isEmpty()) {
                figures.put(sentence(reason), Figures.texts(counted, messages));
            }
        }
        return figures;
    }

    private List<String> sentences(JsonNode keys) {
        return keys.valueStream().map(this::sentence).toList();
    }

    private String sentence(JsonNode key) {
        return Objects.requireNonNull(messages.getMessage(key.asString(""), null, key.asString(""), locale()));
    }

    private List<DossierView.WaivedStep> waivers(JsonNode dossier) {
        return dossier.path("waivers")
                .valueStream()
                .map(it -> json.treeToValue(it, DossierView.WaivedStep.class))
                .toList();
    }

    private Optional<FormDocument> document(UUID initiative, String id, boolean changed) {
        return documents.views(initiative, List.of(id)).stream()
                .findFirst()
                .map(it -> new FormDocument(
                        it.id().toString(),
                        it.name(),
                        changed
                                ? messages.getMessage("document.changed", null, locale())
                                : Math.max(1, it.size() / 1024) + " KB",
                        "/documents/" + it.id()))
                .or(() -> changed
                        ? Optional.of(new FormDocument(
                                id,
                                messages.getMessage("audit.record.file", null, locale()),
                                messages.getMessage("document.gone", null, locale()),
                                ""))
                        : Optional.empty());
    }

    private String author(String id) {
        return id.isEmpty()
                ? ""
                : people.find(UUID.fromString(id)).map(PersonView::displayName).orElse("");
    }

    private static Locale locale() {
        return LocaleContextHolder.getLocale();
    }
}
