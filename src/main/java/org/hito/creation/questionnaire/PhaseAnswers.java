package org.hito.creation.questionnaire;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.TeamOptions;
import org.hito.creation.progress.DraftStep;
import org.hito.creation.progress.PhaseStep;
import org.hito.creation.progress.TeamStep;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.initiative.Phase;
import org.hito.workflow.draft.Draft;
import org.hito.workflow.step.StepDraft;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.form.TaskForms;
import org.hito.workflow.task.step.PlannedTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the answers and drafts of a phase's steps. */
@Component
class PhaseAnswers {

    private final FormEntries entries;
    private final DraftStep drafts;
    private final PlannedTasks plannedTasks;
    private final FormTitles forms;
    private final TeamOptions teamOptions;

    PhaseAnswers(
            FormEntries entries,
            DraftStep drafts,
            PlannedTasks plannedTasks,
            FormTitles forms,
            TeamOptions teamOptions) {
        this.entries = entries;
        this.drafts = drafts;
        this.plannedTasks = plannedTasks;
        this.forms = forms;
        this.teamOptions = teamOptions;
    }

    /** One form for each step, in the same order. Reviews and opinions come without answers. */
    List<AnsweredForm> of(UUID initiative, Phase phase, List<TeamStep> steps) {
        String process = PhaseModels.process(phase);
        Map<String, FormEntry> newest = entries.about(initiative.toString()).stream()
                .filter(it -> it.partOf().equals(process) && !it.perMember())
                .collect(Collectors.toMap(FormEntry::form, it -> it, (earlier, later) -> later));
        Map<String, List<FormOption>> people = teamOptions.all();
        return steps.stream()
                .map(it -> form(it, newest.get(it.step().form()), people))
                .toList();
    }

    private AnsweredForm form(TeamStep found, @Nullable FormEntry entry, Map<String, List<FormOption>> people) {
        PhaseStep step = found.step();
        boolean finished = step.state().isFinished();
        if (step.personal()) {
            TaskForms.PreparedForm empty = plannedTasks.emptyForm(step.planned());
            return new AnsweredForm(empty.schema(), empty.initial(), Set.of(), finished);
        }
        if (finished && entry != null) {
            // after a migration, only the form that was completed has a question for every answer
            FormSchema completed =
                    forms.schema(entry.deployment(), entry.form()).withOptions(people);
            return AnsweredForm.of(
                    completed, Draft.of(completed, entry.data(), entry.rowIds().identify(entry.data())), true);
        }
        StepDraft draft = drafts.read(found);
        return AnsweredForm.of(draft.form().schema(), draft.draft(), finished);
    }
}
