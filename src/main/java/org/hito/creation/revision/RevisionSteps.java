package org.hito.creation.revision;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Phase;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.workflow.engine.Models;
import org.hito.workflow.prefill.AnswersInForce;
import org.hito.workflow.step.DeployedSteps;
import org.hito.workflow.step.SeparateDrafts;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.step.PlannedTask;
import org.hito.workflow.task.step.PlannedTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Finds the steps that a revision can have, and prepares their forms with the answers in force. Callers check access. */
@Component
public class RevisionSteps {

    /** A step that can be chosen. */
    public record Option(String form, String title, boolean answered) {}

    private final DeployedSteps deployedSteps;
    private final Models models;
    private final PlannedTasks plannedTasks;
    private final AnswersInForce answers;
    private final Team team;

    RevisionSteps(
            DeployedSteps deployedSteps, Models models, PlannedTasks plannedTasks, AnswersInForce answers, Team team) {
        this.deployedSteps = deployedSteps;
        this.models = models;
        this.plannedTasks = plannedTasks;
        this.answers = answers;
        this.team = team;
    }

    /** Other steps offer a revision's answers only once they are approved. */
    @Bean
    static SeparateDrafts revisionDraftsStaySeparate() {
        return new SeparateDrafts(StrategyRevision.PART_OF, StrategyRevision.FORMS);
    }

    /** The model of phase II that a new revision would keep. */
    String activeDefinition() {
        return models.latestId(PhaseModels.process(Phase.STRATEGY)).orElseThrow();
    }

    /** @param revision null for a new one */
    public List<Option> options(UUID initiative, @Nullable StrategyRevision revision) {
        return inModel(initiative, revision == null ? activeDefinition() : revision.definition()).stream()
                .map(it -> new Option(
                        it.form(), title(it), answers.of(initiative, it.form()).isPresent()))
                .toList();
    }

    /** The chosen steps, in the order of the model. */
    public List<PlannedTask> of(StrategyRevision revision) {
        return inModel(revision.initiative(), revision.definition()).stream()
                .filter(it -> revision.steps().contains(it.form()))
                .toList();
    }

    /** The form with the answers in force, and without the draft. */
    public TaskForms.PreparedForm form(PlannedTask step) {
        return plannedTasks.form(
                step, answers.withRowIds(step.initiative(), step.form()).orElse(null));
    }

    /** The director and the professionals write a revision, whoever does these steps in phase II. */
    public Set<UUID> writers(UUID initiative) {
        return team.of(initiative).stream()
                .filter(it -> it.role() != TeamRole.SECRETARY)
                .map(Team.Member::person)
                .collect(Collectors.toSet());
    }

    String title(PlannedTask step) {
        return models.labelIn(step.definition(), step.element(), LocaleContextHolder.getLocale());
    }

    private List<PlannedTask> inModel(UUID initiative, String definition) {
        Map<String, PlannedTask> byForm = new LinkedHashMap<>();
        deployedSteps.of(definition).stream()
                .filter(it -> StrategyRevision.FORMS.contains(it.form()) && !it.personal())
                .forEach(it -> byForm.putIfAbsent(it.form(), it.in(initiative, StrategyRevision.PART_OF)));
        return List.copyOf(byForm.values());
    }
}
