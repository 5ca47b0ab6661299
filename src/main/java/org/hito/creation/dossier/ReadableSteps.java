package org.hito.creation.dossier;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.creation.phase.Registrations;
import org.hito.creation.revision.RevisedStep;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.workflow.task.answer.FormEntries;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Loads the answers to an initiative's completed steps that the current user may read. Drafts are never among them. */
@Component
public class ReadableSteps {

    /**
     * @param deployment holds the version of the form that was filled in
     * @param phase null for answers that were imported with the initiative
     * @param revised set if they come from an approved revision of the strategy
     */
    public record Step(
            String form,
            String deployment,
            @Nullable Phase phase,
            ObjectNode data,
            @Nullable RevisedStep revised) {

        Step(String form, String deployment, @Nullable Phase phase, ObjectNode data) {
            this(form, deployment, phase, data, null);
        }
    }

    private final VisibleDossiers dossiers;
    private final FormEntries entries;
    private final Registrations registrations;
    private final JsonMapper json;

    ReadableSteps(VisibleDossiers dossiers, FormEntries entries, Registrations registrations, JsonMapper json) {
        this.dossiers = dossiers;
        this.entries = entries;
        this.registrations = registrations;
        this.json = json;
    }

    /** The answers in force to each of these forms. A council and its advisers get those of each phase's last submission. */
    public List<Step> of(Initiative initiative, Set<String> forms) {
        Map<String, RevisedStep> revised = dossiers.revised(initiative);
        Stream<Step> ofPhases =
                dossiers.seesWork(initiative) ? completed(initiative.id(), forms) : submitted(initiative);
        return Stream.concat(
                        ofPhases.filter(it -> !revised.containsKey(it.form())),
                        revised.values().stream()
                                .map(it -> new Step(it.form(), it.deployment(), Phase.STRATEGY, it.data(), it)))
                .filter(it -> forms.contains(it.form()))
                .toList();
    }

    private Stream<Step> completed(UUID initiative, Set<String> forms) {
        return Stream.concat(
                registrations.of(initiative).stream()
                        .map(it -> new Step(Registrations.FORM, it.deployment(), Phase.MOBILISATION, it.data())),
                entries.newestOfEach(initiative, forms).stream()
                        .map(it -> new Step(
                                it.form(), it.deployment(), Dossiers.phaseOf(it).orElse(null), it.data())));
    }

    private Stream<Step> submitted(Initiative initiative) {
        Map<Phase, FrozenDossier> last = new EnumMap<>(Phase.class);
        dossiers.submitted(initiative).forEach(it -> last.put(it.phase(), it));
        last.keySet().retainAll(dossiers.readable(initiative));
        return last.values().stream().flatMap(this::steps);
    }

    Stream<Step> steps(FrozenDossier dossier) {
        JsonNode content = json.readTree(dossier.content());
        return Stream.concat(
                        Stream.of(content.path("registration")),
                        content.path("entries").valueStream())
                .filter(it -> it.path("data").isObject())
                .map(it -> new Step(
                        it.path("form").asString(Registrations.FORM),
                        it.path("deployment").asString(""),
                        dossier.phase(),
                        (ObjectNode) it.path("data")));
    }
}
