package org.hito.creation.dossier;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.audit.record.SearchScope;
import org.hito.creation.phase.Registrations;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.workflow.task.answer.AnswerPassages;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.node.ObjectNode;

/** Lets the search find the answers of the creation phases: the current ones, and those that were submitted to the council. */
@Component
class DossierPassages implements PassageSource.Declaration {

    private static final String REGISTRATIONS = """
            SELECT r.initiative AS record, 0 AS part, r.initiative, coalesce(r.corrected_at, i.registered_at) AS at, r.xmin AS version
            FROM creation_registration r JOIN initiative_view i ON i.id = r.initiative WHERE r.initiative = :owner
            """;
    private static final String DOSSIERS =
            "SELECT id AS record, 0 AS part, initiative, at, xmin AS version FROM creation_dossier WHERE initiative = :owner";

    private final VisibleDossiers visible;
    private final FrozenDossiers frozen;
    private final ReadableSteps steps;
    private final FormEntries entries;
    private final Registrations registrations;
    private final AnswerPassages answers;
    private final MessageSource messages;

    DossierPassages(
            VisibleDossiers visible,
            FrozenDossiers frozen,
            ReadableSteps steps,
            FormEntries entries,
            Registrations registrations,
            AnswerPassages answers,
            MessageSource messages) {
        this.visible = visible;
        this.frozen = frozen;
        this.steps = steps;
        this.entries = entries;
        this.registrations = registrations;
        this.answers = answers;
        this.messages = messages;
    }

    @Override
    public List<PassageSource> passageSources() {
        Function<SearchScope, String> team = it -> it.worksIn("s.initiative");
        return List.of(
                new PassageSource(
                        "registration",
                        Kind.ANSWER,
                        REGISTRATIONS,
                        team,
                        this::registration,
                        it -> work(it, Phase.MOBILISATION, registration(it))),
                new PassageSource(
                        "step",
                        Kind.ANSWER,
                        FormEntries.CURRENT,
                        team,
                        it -> passages(entries.get(it.record())),
                        this::step),
                new PassageSource(
                        "dossier",
                        Kind.SUBMITTED,
                        DOSSIERS,
                        it -> it.sees("s.initiative"),
                        it -> passages(frozen.get(it.record())),
                        this::submitted));
    }

    private Stream<Passage> registration(Ref ref) {
        return registrations.of(ref.record()).stream()
                .flatMap(it -> passages(it.deployment(), Registrations.FORM, it.data()));
    }

    private Optional<Text> step(Ref ref) {
        FormEntry entry = entries.get(ref.record());
        return work(ref, Dossiers.phaseOf(entry).orElse(null), passages(entry));
    }

    /** @param phase null for imported answers, which only the cluster's document shows */
    private Optional<Text> work(Ref ref, @Nullable Phase phase, Stream<Passage> passages) {
        UUID id = ref.requireInitiative();
        Initiative initiative = visible.initiative(id);
        if (!visible.seesWork(initiative)) {
            return Optional.empty();
        }
        return Optional.of(
                phase == null
                        ? new Text(
                                id,
                                message("search.place.imported"),
                                "/initiatives/" + id + "/document",
                                noting(initiative, passages))
                        : new Text(id, message("Phase." + phase), path(id, phase), noting(initiative, passages)));
    }

    private Optional<Text> submitted(Ref ref) {
        Initiative initiative = visible.initiative(ref.requireInitiative());
        FrozenDossier dossier = frozen.get(ref.record());
        visible.requireReadable(initiative, dossier);
        return Optional.of(new Text(
                initiative.id(),
                message("search.place.submission", message("Phase." + dossier.phase()), dossier.round()),
                path(initiative.id(), dossier.phase()) + "&round=" + dossier.round(),
                noting(initiative, passages(dossier))));
    }

    /** Says which answers are no longer in force. */
    private List<Passage> noting(Initiative initiative, Stream<Passage> passages) {
        Set<String> revised = visible.revised(initiative).keySet();
        return passages.map(it -> revised.contains(it.place().substring(1))
                        ? new Passage(message("search.place.revised", it.label()), it.text(), it.place())
                        : it)
                .toList();
    }

    private static String path(UUID initiative, Phase phase) {
        return "/initiatives/" + initiative + "/dossier?phase=" + phase;
    }

    private Stream<Passage> passages(FormEntry entry) {
        return entry.isImported() || Dossiers.phaseOf(entry).isPresent()
                ? passages(entry.deployment(), entry.form(), entry.data())
                : Stream.empty();
    }

    private Stream<Passage> passages(FrozenDossier dossier) {
        return steps.steps(dossier).flatMap(it -> passages(it.deployment(), it.form(), it.data()));
    }

    private Stream<Passage> passages(String deployment, String form, ObjectNode data) {
        return answers.of(deployment, form, data, "#" + form);
    }

    private String message(String key, Object... arguments) {
        return messages.getMessage(key, arguments, LocaleContextHolder.getLocale());
    }
}
