package org.hito.creation.questionnaire;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.TeamOptions;
import org.hito.creation.progress.PhaseStep;
import org.hito.creation.progress.TeamStep;
import org.hito.form.FormDataValidator;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.initiative.Phase;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.answer.FormEntry;
import org.hito.workflow.task.step.PlannedTasks;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads the answers and drafts of a phase's steps, with the same few statements for any number of them. */
@Component
class PhaseAnswers {

    private final FormEntries entries;
    private final StepDraftTable drafts;
    private final PlannedTasks plannedTasks;
    private final FormTitles forms;
    private final TeamOptions teamOptions;
    private final JsonMapper json;

    PhaseAnswers(
            FormEntries entries,
            StepDraftTable drafts,
            PlannedTasks plannedTasks,
            FormTitles forms,
            TeamOptions teamOptions,
            JsonMapper json) {
        this.entries = entries;
        this.drafts = drafts;
        this.plannedTasks = plannedTasks;
        this.forms = forms;
        this.teamOptions = teamOptions;
        this.json = json;
    }

    /** One form for each step, in the same order. Reviews and opinions come without answers. */
    List<AnsweredForm> of(UUID initiative, Phase phase, List<TeamStep> steps) {
        String process = PhaseModels.process(phase);
        Map<String, FormEntry> newest = entries.about(initiative.toString()).stream()
                .filter(it -> it.partOf().equals(process) && !it.perMember())
                .collect(Collectors.toMap(FormEntry::form, it -> it, (earlier, later) -> later));
        Map<String, StoredDraft> drafted = drafts.findAll(
                initiative,
                process,
                steps.stream().flatMap(it -> taskWithTeamDraft(it).stream()).toList());
        Map<String, List<FormOption>> people = teamOptions.all();
        return steps.stream()
                .map(TeamStep::step)
                .map(it -> it.personal()
                        ? form(it, null, null, people)
                        : form(it, newest.get(it.form()), drafted.get(it.form()), people))
                .toList();
    }

    /** What somebody outside the team writes in a task is theirs until they submit it. */
    private Optional<String> taskWithTeamDraft(TeamStep found) {
        PhaseStep step = found.step();
        return Optional.ofNullable(found.ownTask())
                .filter(it -> !it.held())
                .or(() -> step.open().stream()
                        .filter(it -> plannedTasks.isForTeamRoles(step.planned()))
                        .findFirst())
                .map(TaskRow::id);
    }

    private AnsweredForm form(
            PhaseStep step,
            @Nullable FormEntry entry,
            @Nullable StoredDraft draft,
            Map<String, List<FormOption>> people) {
        boolean finished = step.state().isFinished();
        if (finished && entry != null) {
            // after a migration, only the form that was completed has a question for every answer
            FormSchema completed = forms.schema(entry.deployment(), entry.form());
            return new AnsweredForm(completed.withOptions(people), entry.data(), Set.of(), true);
        }
        FormSchema schema = plannedTasks.emptyForm(step.planned()).schema().withOptions(people);
        ObjectNode submitted =
                entry == null ? json.createObjectNode() : FormDataValidator.carriedOver(schema, entry.data());
        if (draft == null) {
            return new AnsweredForm(schema, submitted, Set.of(), finished);
        }
        ObjectNode answers = schema.withoutHidden(drafted(step, schema, submitted, draft), submitted);
        Set<String> changed = answers.propertyNames().stream()
                .filter(key -> !answers.path(key).equals(submitted.path(key)))
                .collect(Collectors.toSet());
        return new AnsweredForm(schema, answers, changed, finished);
    }

    /** Only a form that carries earlier answers needs their sources. */
    private ObjectNode drafted(PhaseStep step, FormSchema schema, ObjectNode submitted, StoredDraft draft) {
        ObjectNode stored = draft.answers(schema, submitted, json);
        if (schema.allFields().noneMatch(it -> it.properties().containsKey(FormField.FROM))) {
            return stored;
        }
        return plannedTasks.form(step.planned()).draft(draft).data().retain(stored.propertyNames());
    }
}
