package org.hito.creation.dossier;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.council.rule.RuleMessage;
import org.hito.creation.check.PhaseCheck;
import org.hito.creation.gap.CurrentChecks;
import org.hito.creation.gap.Justifications;
import org.hito.creation.phase.Registrations;
import org.hito.creation.phase.Remarks;
import org.hito.document.Documents;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.initiative.team.DirectorChanges;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.answer.ReplacedAnswer;
import org.hito.workflow.task.answer.Reviews;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the dossier that an initiative submits for a phase, as one JSON document: the form answers, the results of the
 * checks, the council's remarks and the hashes of the attached files.
 */
@Component
public class DossierContent {

    private final Dossiers dossiers;
    private final Registrations registrations;
    private final CurrentChecks checks;
    private final Remarks remarks;
    private final DossierOpinions opinions;
    private final Documents documents;
    private final DirectorChanges directorChanges;
    private final JsonMapper json;
    private final DossierWaivers waivers;
    private final FrozenDossiers frozen;
    private final Reviews reviews;
    private final Justifications justifications;

    DossierContent(
            Dossiers dossiers,
            Registrations registrations,
            CurrentChecks checks,
            Remarks remarks,
            DossierOpinions opinions,
            Documents documents,
            DirectorChanges directorChanges,
            JsonMapper json,
            DossierWaivers waivers,
            FrozenDossiers frozen,
            Reviews reviews,
            Justifications justifications) {
        this.dossiers = dossiers;
        this.registrations = registrations;
        this.checks = checks;
        this.remarks = remarks;
        this.opinions = opinions;
        this.documents = documents;
        this.directorChanges = directorChanges;
        this.json = json;
        this.waivers = waivers;
        this.frozen = frozen;
        this.reviews = reviews;
        this.justifications = justifications;
    }

    /** @param round number of the submission that it is for */
    public ObjectNode of(Initiative initiative, Phase phase, int round) {
        return of(initiative, phase, round, checks.of(initiative, phase, round));
    }

    /** For a milestone that comes back without rework. No check runs again, so it has the last ones. */
    public ObjectNode unchanged(Initiative initiative, Phase phase, int round) {
        return of(initiative, phase, round, checks.last(initiative.id(), phase, round));
    }

    private ObjectNode of(Initiative initiative, Phase phase, int round, List<PhaseCheck> found) {
        ObjectNode content = json.createObjectNode();
        content.putObject("initiative")
                .put("id", initiative.id().toString())
                .put("reference", initiative.reference())
                .put("name", initiative.name())
                .put("territory", initiative.territory())
                .put("economicActivity", initiative.economicActivity())
                .put("activityName", initiative.activityName());
        content.put("phase", phase.name()).put("round", round);
        if (phase == Phase.MOBILISATION) {
            registrations
                    .of(initiative.id())
                    .ifPresent(storedRegistration -> content.putObject("registration")
                            .put("deployment", storedRegistration.deployment())
                            .put("formVersion", storedRegistration.formVersion())
                            .put(
                                    "author",
                                    Objects.requireNonNullElseGet(
                                                    storedRegistration.correctedBy(),
                                                    () -> directorChanges.first(initiative))
                                            .toString())
                            .put(
                                    "at",
                                    Objects.requireNonNullElse(
                                                    storedRegistration.correctedAt(), initiative.registeredAt())
                                            .toString())
                            .put("earlierVersions", storedRegistration.corrections())
                            .set("data", storedRegistration.data()));
        }
        ArrayNode entries = content.putArray("entries");
        List<FormEntry> all = dossiers.entries(initiative.id(), phase);
        Justifications.Justification justification = justifications.of(initiative.id(), phase, round, found, all);
        for (Dossiers.Step step : Dossiers.steps(all)) {
            ObjectNode data = step.entry().form().equals(Justifications.FORM)
                    ? justification.answers()
                    : step.entry().data();
            if (data != null) {
                entries.add(entry(initiative.id(), step, data, all));
            }
        }
        content.set("checks", json.valueToTree(findings(found, justification.unjustified())));
        content.set(
                "remarks",
                json.valueToTree(frozen.lastDecided(initiative.id(), phase, round)
                        .map(it -> remarks.on(initiative.id(), phase, it.round()))
                        .orElse(List.of())));
        ArrayNode heard = opinions.of(initiative.id(), phase, all);
        if (!heard.isEmpty()) {
            content.set("opinions", heard);
        }
        List<DossierView.WaivedStep> waived = waivers.of(initiative.id(), phase, round);
        if (!waived.isEmpty()) {
            content.set("waivers", json.valueToTree(waived));
        }
        return content;
    }

    /** What each check found, by the keys of its sentences. */
    private record Finding(
            String kind,
            boolean met,
            List<String> reasons,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<RuleMessage>> figures,
            String source,
            List<String> rules,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> unjustified) {}

    private static List<Finding> findings(List<PhaseCheck> checks, List<String> unjustified) {
        return checks.stream()
                .map(it -> new Finding(
                        it.kind().name(),
                        it.met(),
                        it.reasons().stream().map(RuleMessage::key).toList(),
                        it.figures(),
                        it.source(),
                        it.rules(),
                        it.gaps().stream()
                                .map(RuleMessage::key)
                                .filter(unjustified::contains)
                                .toList()))
                .toList();
    }

    private ObjectNode entry(UUID initiative, Dossiers.Step step, ObjectNode data, List<FormEntry> all) {
        FormEntry entry = step.entry();
        ObjectNode node = json.createObjectNode()
                .put("form", entry.form())
                .put("formVersion", entry.formVersion())
                .put("deployment", entry.deployment())
                .put("step", entry.element())
                .put("author", entry.author().toString())
                .put("at", entry.at().toString())
                .put("earlierVersions", step.earlier().size());
        node.set("data", data);
        List<ReplacedAnswer> changes = reviews.changedSince(entry, all);
        if (!changes.isEmpty()) {
            node.put("task", entry.task()).set("changedSince", json.valueToTree(changes));
        }
        ObjectNode evidence = node.putObject("evidence");
        new TreeMap<>(documents.hashes(initiative, FormEntry.strings(data))).forEach(evidence::put);
        return node;
    }
}
