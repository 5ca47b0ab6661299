package org.hito.creation.progress;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.command.LocksInitiative;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.revision.RevisionSteps;
import org.hito.creation.revision.RevisionTable;
import org.hito.creation.revision.StrategyRevision;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Phase;
import org.hito.platform.CurrentUser;
import org.hito.platform.Ids;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.draft.DraftLocks;
import org.hito.workflow.engine.Models;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.step.PlannedTask;
import org.hito.workflow.task.step.PlannedTasks;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds the steps of an initiative for its team and for auditors. For anybody else they do not exist. */
@Component
@LocksInitiative
public class TeamSteps implements SubjectLoader<TeamStep> {

    private final InitiativeAccess access;
    private final ProgressReader reader;
    private final PlannedTasks plannedTasks;
    private final MyTasks myTasks;
    private final StepDraftTable drafts;
    private final DraftLocks locks;
    private final Models models;
    private final CurrentUser currentUser;
    private final RevisionTable revisions;
    private final RevisionSteps revisionSteps;
    private final InitiativeLocks initiativeLocks;

    TeamSteps(
            InitiativeAccess access,
            ProgressReader reader,
            PlannedTasks plannedTasks,
            MyTasks myTasks,
            StepDraftTable drafts,
            DraftLocks locks,
            Models models,
            CurrentUser currentUser,
            RevisionTable revisions,
            RevisionSteps revisionSteps,
            InitiativeLocks initiativeLocks) {
        this.access = access;
        this.reader = reader;
        this.plannedTasks = plannedTasks;
        this.myTasks = myTasks;
        this.drafts = drafts;
        this.locks = locks;
        this.models = models;
        this.currentUser = currentUser;
        this.revisions = revisions;
        this.revisionSteps = revisionSteps;
        this.initiativeLocks = initiativeLocks;
    }

    public Initiative initiative(String id) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        if (access.sight(initiative).submittedOnly()) {
            throw notFound();
        }
        return initiative;
    }

    /** For what holds drafts, and so does not exist for auditors either. */
    public Initiative initiativeOfTeam(String id) {
        Initiative initiative = access.visible(Ids.ofInitiative(id));
        if (access.sight(initiative) != InitiativeAccess.Sight.TEAM) {
            throw notFound();
        }
        return initiative;
    }

    /** @param name the id of the step's form, or else its name */
    public TeamStep get(String id, String name) {
        return lookUp(initiative(id), name).orElseThrow(TeamSteps::notFound);
    }

    public Optional<TeamStep> lookUp(Initiative initiative, String name) {
        return inRevision(initiative, name).or(() -> inPhases(initiative, name));
    }

    /** While milestone 2 is reopened, its own steps come first. */
    private Optional<TeamStep> inRevision(Initiative initiative, String form) {
        if (!StrategyRevision.FORMS.contains(form) || !initiative.hasApprovedStrategy()) {
            return Optional.empty();
        }
        return Optional.ofNullable(inRevision(initiative).get(form));
    }

    /** The steps of the open revision in their order, by form. */
    public Map<String, TeamStep> inRevision(Initiative initiative) {
        Map<String, TeamStep> steps = new LinkedHashMap<>();
        revisions
                .open(initiative.id())
                .filter(_ -> initiative.hasApprovedStrategy())
                .ifPresent(revision -> {
                    Set<UUID> writers = revisionSteps.writers(initiative.id());
                    for (PlannedTask planned : revisionSteps.of(revision)) {
                        PhaseStep step = new PhaseStep(
                                planned, PhaseStep.Kind.REQUIRED, false, StepState.NOT_STARTED, List.of(), null);
                        steps.put(
                                planned.form(),
                                new TeamStep(
                                        initiative,
                                        Phase.STRATEGY,
                                        step,
                                        title(step),
                                        writers,
                                        currentUser.person(),
                                        null,
                                        revision));
                    }
                });
        return steps;
    }

    private Optional<TeamStep> inPhases(Initiative initiative, String name) {
        ProgressReader.Loaded loaded = reader.load(List.of(initiative.id()));
        return inModels(initiative, loaded, it -> it.form().equals(name))
                .or(() -> removed(initiative, name))
                .or(() -> inModels(initiative, loaded, it -> it.name().equals(name)));
    }

    /** If several phases have the step, the one that can be written comes first. */
    private Optional<TeamStep> inModels(
            Initiative initiative, ProgressReader.Loaded loaded, Predicate<PhaseStep> wanted) {
        return Stream.concat(WritablePhases.writable(initiative).stream(), Stream.of(Phase.values()))
                .distinct()
                .flatMap(phase -> loaded.of(initiative, phase).steps().stream()
                        .filter(wanted)
                        .map(it -> of(initiative, phase, List.of(it)).get(0)))
                .findFirst();
    }

    private Optional<TeamStep> removed(Initiative initiative, String form) {
        return drafts.in(initiative.id()).stream()
                .filter(it ->
                        it.form().equals(form) && PhaseModels.phase(it.partOf()).isPresent())
                .findFirst()
                .map(it -> of(initiative, PhaseModels.of(it.partOf()), List.of(PhaseStep.removed(initiative.id(), it)))
                        .get(0));
    }

    public static NotFound notFound() {
        return new NotFound("problem.step.unknown");
    }

    /** Reads the step under the lock of its draft. */
    public TeamStep lock(String id, String name) {
        TeamStep found = get(id, name);
        locks.lockStep(found.initiative().id(), found.step().form());
        if (found.revision() != null) {
            // A submission freezes all its drafts under this lock.
            initiativeLocks.lock(found.initiative().id());
        }
        return get(id, name);
    }

    /** Auditors read the questions, but no drafts. */
    public boolean readsDrafts(TeamStep step) {
        return access.sight(step.initiative()) == InitiativeAccess.Sight.TEAM;
    }

    void requireTeam(TeamStep step) {
        if (!readsDrafts(step)) {
            throw notFound();
        }
    }

    List<TeamStep> of(Initiative initiative, Phase phase, List<PhaseStep> steps) {
        Set<String> doable = myTasks.doable(steps.stream()
                .flatMap(it -> it.open().stream())
                .map(TaskRow::id)
                .toList());
        return steps.stream()
                .map(step -> new TeamStep(
                        initiative,
                        phase,
                        step,
                        title(step),
                        holders(step),
                        currentUser.person(),
                        step.open().stream()
                                .filter(it -> doable.contains(it.id()))
                                .findFirst()
                                .orElse(null),
                        null))
                .toList();
    }

    private Set<UUID> holders(PhaseStep step) {
        return step.isPending()
                ? plannedTasks.holdersInTeam(
                        step.open().stream().findFirst().map(PlannedTask::of).orElse(step.planned()))
                : Set.of();
    }

    private String title(PhaseStep step) {
        PlannedTask planned = step.planned();
        return step.kind() == PhaseStep.Kind.REMOVED
                ? plannedTasks.emptyForm(planned).schema().title()
                : models.labelIn(planned.definition(), planned.element(), LocaleContextHolder.getLocale());
    }

    /** The model's instructions for the step. */
    public String purpose(TeamStep step) {
        PlannedTask planned = step.step().planned();
        return models.documentation(planned.definition(), planned.element(), LocaleContextHolder.getLocale());
    }

    @Override
    public TeamStep find(Target target) {
        return get(target.text("id"), target.text("step"));
    }

    @Override
    public TeamStep lock(Target target) {
        return lock(target.text("id"), target.text("step"));
    }

    @Override
    public String page(TeamStep step) {
        return step.phasePage();
    }
}
