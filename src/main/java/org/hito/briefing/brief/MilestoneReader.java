package org.hito.briefing.brief;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.briefing.brief.Brief.Line;
import org.hito.council.comparison.NamedStep;
import org.hito.council.item.Item;
import org.hito.council.item.ItemKind;
import org.hito.council.round.RoundAccess;
import org.hito.creation.dossier.DossierComparison;
import org.hito.creation.dossier.DossierRemarks;
import org.hito.creation.dossier.DossierView;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.dossier.ReadDossier;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.creation.map.ClusterMap;
import org.hito.creation.phase.FormTitles;
import org.hito.workflow.task.answer.AnswerDifferences;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * Extracts the facts for a council member's voting brief from a milestone's dossier: the form answers that an
 * initiative submits at the end of a phase.
 */
@Component
class MilestoneReader implements SubmissionReader {

    private final VisibleDossiers dossiers;
    private final RoundAccess rounds;
    private final FormTitles forms;
    private final DossierRemarks remarks;
    private final JsonMapper json;
    private final ReadDossier reader;
    private final BriefTexts texts;
    private final FrozenDossiers frozen;
    private final AnswerDifferences differences;

    MilestoneReader(
            VisibleDossiers dossiers,
            RoundAccess rounds,
            FormTitles forms,
            DossierRemarks remarks,
            JsonMapper json,
            ReadDossier reader,
            BriefTexts texts,
            FrozenDossiers frozen,
            AnswerDifferences differences) {
        this.dossiers = dossiers;
        this.rounds = rounds;
        this.forms = forms;
        this.remarks = remarks;
        this.json = json;
        this.reader = reader;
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
        FrozenDossier current = submitted.getLast();
        if (!current.item().equals(item.id())) {
            rounds.requireDocumentAccess(current.item());
        }
        JsonNode content = json.readTree(current.content());
        FrozenDossier earlier =
                frozen.lastDecided(initiative, current.phase(), current.round()).orElse(null);
        JsonNode checked = item.supersedes() == null ? content : lastChecked(submitted, content);
        List<DossierView.Check> checks = reader.checks(checked);
        return Optional.of(new Facts(
                List.of(),
                gaps(checked, checks),
                checks.stream()
                        .filter(it -> !it.figures().isEmpty())
                        .map(it -> Line.of(it.counted()))
                        .toList(),
                outdatedReviews(initiative, content),
                texts.risks(data(content, "submit-milestone").path("risks")),
                it -> it.phase() == item.phase(),
                earlier != null && rounds.mayReadDocuments(earlier.item()) ? compare(earlier, content) : null,
                List.of(),
                data(content, ClusterMap.FORM)));
    }

    /** Earlier releases froze a reopened milestone without the checks of its unchanged content. */
    private JsonNode lastChecked(List<FrozenDossier> submitted, JsonNode current) {
        return submitted.stream()
                .map(it -> json.readTree(it.content()))
                .filter(it -> !it.path("checks").isEmpty())
                .reduce((earlier, later) -> later)
                .orElse(current);
    }

    /** The justified gaps and then the others. An older dossier without a justification has only the findings of its failed checks. */
    private List<Line> gaps(JsonNode dossier, List<DossierView.Check> checks) {
        List<DossierView.Check> failed = checks.stream().filter(it -> !it.met()).toList();
        List<Line> justified = data(dossier, "justify-gaps")
                .path("gaps")
                .valueStream()
                .map(it -> Line.of(it.path("gap").asString("")))
                .toList();
        List<Line> unjustified = failed.stream()
                .flatMap(it -> it.unjustified().stream().map(it::sentence))
                .map(it -> Line.of(texts.get("creation.gaps.unjustified", it)))
                .toList();
        if (!failed.isEmpty() && !(justified.isEmpty() && unjustified.isEmpty())) {
            return Stream.concat(justified.stream(), unjustified.stream()).toList();
        }
        return failed.stream()
                .flatMap(it -> it.reasons().stream().map(it::sentence))
                .map(Line::of)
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

    /** The changes in a named step stand with its first remark. Changed figures are flagged wherever they are. */
    private Previous compare(FrozenDossier earlier, JsonNode current) {
        DossierComparison comparison = remarks.compare(earlier, current);
        Set<String> named = new HashSet<>();
        List<Line> lines = new ArrayList<>();
        for (DossierView.Remark remark : remarks.of(current, comparison)) {
            lines.add(line(remark, named));
            remark.steps().forEach(it -> named.add(it.step()));
        }
        return new Previous(
                earlier.item(),
                comparison.after(named).changesSince(comparison.before(named)),
                comparison.after(Set.of()).figuresChangedSince(comparison.before(Set.of())),
                lines);
    }

    private Line line(DossierView.Remark remark, Set<String> namedBefore) {
        String answer = remark.answer();
        return new Line(
                remark.institution(),
                remark.remark(),
                answer == null
                        ? texts.get("creation.dossier.unanswered")
                        : texts.labelled("creation.dossier.answer", answer),
                remark.steps().stream()
                        .map(it -> namedBefore.contains(it.step()) ? NamedStep.notCompared(it.step(), it.title()) : it)
                        .toList());
    }

    private static JsonNode data(JsonNode dossier, String form) {
        return DossierComparison.steps(dossier)
                .getOrDefault(form, MissingNode.getInstance())
                .path("data");
    }
}
