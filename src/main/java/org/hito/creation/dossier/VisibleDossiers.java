package org.hito.creation.dossier;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.round.RoundAccess;
import org.hito.creation.map.ClusterMap;
import org.hito.creation.revision.RevisedAnswers;
import org.hito.creation.revision.RevisedStep;
import org.hito.creation.revision.StrategyRevision;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Phase;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Loads the dossiers that the current user may see. The team sees work in progress; the deciding body sees only what was
 * submitted, and nothing while recused.
 */
@Component
public class VisibleDossiers {

    private final InitiativeAccess access;
    private final RoundAccess rounds;
    private final FrozenDossiers frozen;
    private final ReadDossier read;
    private final DossierCorrections dossierCorrections;
    private final RevisedAnswers revisedAnswers;

    VisibleDossiers(
            InitiativeAccess access,
            RoundAccess rounds,
            FrozenDossiers frozen,
            ReadDossier read,
            DossierCorrections dossierCorrections,
            RevisedAnswers revisedAnswers) {
        this.access = access;
        this.rounds = rounds;
        this.frozen = frozen;
        this.read = read;
        this.dossierCorrections = dossierCorrections;
        this.revisedAnswers = revisedAnswers;
    }

    /** Returns the initiative if the user may read its dossiers. */
    public Initiative initiative(UUID id) {
        Initiative initiative = access.visible(id);
        if (access.sight(initiative) == Sight.BODY) {
            rounds.requireDossierAccess(id);
        }
        return initiative;
    }

    public boolean seesWork(Initiative initiative) {
        return !access.sight(initiative).submittedOnly();
    }

    /** Everything that was submitted, oldest first. */
    public List<FrozenDossier> submitted(Initiative initiative) {
        return frozen.of(initiative.id());
    }

    /**
     * @param round number of a submission, or null for work in progress where it may be seen, else for the last submission
     */
    public DossierView of(Initiative initiative, Phase phase, @Nullable Integer round) {
        if (round == null && seesWork(initiative)) {
            return dossierCorrections.offered(initiative, read.live(initiative, phase));
        }
        return read.frozen(frozen(initiative, phase, round));
    }

    /**
     * @param phase null for any
     * @param round number of a submission, or null for the last one
     */
    public FrozenDossier frozen(Initiative initiative, @Nullable Phase phase, @Nullable Integer round) {
        FrozenDossier dossier = newest(submitted(initiative), phase, round)
                .orElseThrow(() -> new NotFound("problem.dossier-not-found"));
        requireReadable(initiative, dossier);
        return dossier;
    }

    void requireReadable(Initiative initiative, FrozenDossier dossier) {
        if (access.sight(initiative) == Sight.BODY) {
            rounds.requireDocumentAccess(dossier.item());
        }
    }

    /** The steps that approved revisions have put in force, by form. A recused member keeps the earlier strategy. */
    Map<String, RevisedStep> revised(Initiative initiative) {
        return revisedAnswers.inForce(
                initiative.id(),
                items -> access.sight(initiative) == Sight.BODY ? rounds.recusedFrom(items) : Set.of());
    }

    /** The revisions that are in force instead of a dossier's answers and that the user may read, the newest first. */
    public List<NewerRevision> newerRevisions(Initiative initiative, DossierView dossier) {
        // An initiative that was moved in has no answers in phase II, and a chamber can move a step to another phase.
        List<String> forms = StrategyRevision.FORMS.stream()
                .filter(form -> dossier.phase() == Phase.STRATEGY
                        || dossier.sections().stream().anyMatch(it -> it.form().equals(form)))
                .toList();
        if (forms.isEmpty()) {
            return List.of();
        }
        Map<String, RevisedStep> revised = revised(initiative);
        return forms.stream()
                .flatMap(it -> Stream.ofNullable(revised.get(it)))
                .collect(Collectors.groupingBy(RevisedStep::revision))
                .entrySet()
                .stream()
                .map(it -> new NewerRevision(
                        dossier.phase(),
                        it.getKey().id(),
                        it.getKey().number(),
                        it.getValue().get(0).approvedAt(),
                        it.getValue().stream().map(RevisedStep::form).toList(),
                        it.getKey().path()))
                .sorted(Comparator.comparing(NewerRevision::number).reversed())
                .toList();
    }

    /** Returns the step with the cluster map in force, or the newest one that the current user may read. */
    public Optional<DossierView.Section> map(Initiative initiative) {
        RevisedStep revised = revised(initiative).get(ClusterMap.FORM);
        if (revised != null) {
            return Optional.of(read.revised(initiative.id(), revised));
        }
        return readable(initiative).contains(Phase.STRATEGY)
                ? of(initiative, Phase.STRATEGY, null).sections().stream()
                        .filter(it -> it.form().equals(ClusterMap.FORM))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the phases whose dossier the current user may read, in order. */
    public List<Phase> readable(Initiative initiative) {
        if (seesWork(initiative)) {
            return List.of(Phase.values());
        }
        List<FrozenDossier> submitted = submitted(initiative);
        Set<UUID> closed = access.sight(initiative) == Sight.BODY
                ? rounds.recusedFrom(submitted.stream().map(FrozenDossier::item).toList())
                : Set.of();
        return Arrays.stream(Phase.values())
                .filter(phase -> newest(submitted, phase, null)
                        .filter(dossier -> !closed.contains(dossier.item()))
                        .isPresent())
                .toList();
    }

    private static Optional<FrozenDossier> newest(
            List<FrozenDossier> submitted, @Nullable Phase phase, @Nullable Integer round) {
        return submitted.stream()
                .filter(it -> (phase == null || it.phase() == phase) && (round == null || it.round() == round))
                .reduce((earlier, later) -> later);
    }
}
