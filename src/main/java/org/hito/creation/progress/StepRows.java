package org.hito.creation.progress;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.Commands;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.Remarks;
import org.hito.creation.phase.VoteDelayMessages;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.AsOfTime;
import org.hito.platform.i18n.DateFormatter;
import org.hito.workflow.correction.ChangedSources;
import org.hito.workflow.step.StepDraftTable;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.page.TaskCorrections;
import org.hito.workflow.teamwork.StepTodos;
import org.hito.workflow.teamwork.StepWorker;
import org.hito.workflow.teamwork.Todo;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Adds drafts, people and remarks to the steps of a phase. */
@Component
class StepRows {

    /** What all rows of a phase share. */
    private record Context(
            Map<String, StepDraftTable.Summary> drafts,
            Map<String, Todo> todos,
            Map<String, List<String>> remarks,
            Map<UUID, PersonView> people,
            Map<String, String> delayNotes,
            Map<String, List<ChangedSources.Source>> changedSources) {}

    private final TeamSteps teamSteps;
    private final StepDraftTable drafts;
    private final StepTodos todos;
    private final Remarks remarks;
    private final AssignStep assignStep;
    private final Commands commands;
    private final People people;
    private final DateFormatter dates;
    private final MessageSource messages;
    private final VoteDelayMessages voteDelays;
    private final ChangedSources changedSources;
    private final ObjectProvider<TaskCorrections> corrections;

    StepRows(
            TeamSteps teamSteps,
            StepDraftTable drafts,
            StepTodos todos,
            Remarks remarks,
            AssignStep assignStep,
            Commands commands,
            People people,
            DateFormatter dates,
            MessageSource messages,
            VoteDelayMessages voteDelays,
            ChangedSources changedSources,
            ObjectProvider<TaskCorrections> corrections) {
        this.teamSteps = teamSteps;
        this.drafts = drafts;
        this.todos = todos;
        this.remarks = remarks;
        this.assignStep = assignStep;
        this.commands = commands;
        this.people = people;
        this.dates = dates;
        this.messages = messages;
        this.voteDelays = voteDelays;
        this.changedSources = changedSources;
        this.corrections = corrections;
    }

    List<StepRow> of(PhaseProgress progress) {
        UUID initiative = progress.initiative().id();
        Map<String, StepDraftTable.Summary> drafted = new LinkedHashMap<>();
        drafts.in(initiative).stream()
                .filter(it -> it.partOf().equals(PhaseModels.process(progress.phase())))
                .forEach(it -> drafted.putIfAbsent(it.form(), it));
        List<PhaseStep> listed = Stream.concat(
                        progress.steps().stream().filter(it -> it.kind().isContent() || it.state() == StepState.OPEN),
                        drafted.values().stream()
                                .filter(it -> !progress.has(it.form()))
                                .map(it -> PhaseStep.removed(initiative, it)))
                .toList();
        List<TeamStep> steps = teamSteps.of(progress.initiative(), progress.phase(), listed);
        Map<String, Todo> assigned = todos.in(initiative);
        Set<UUID> named = Stream.of(
                        steps.stream().flatMap(it -> it.holders().stream()),
                        listed.stream().flatMap(it -> responsible(it, null).stream()),
                        drafted.values().stream().map(StepDraftTable.Summary::savedBy),
                        assigned.values().stream().map(Todo::assignee))
                .flatMap(it -> it)
                .collect(Collectors.toSet());
        boolean returned =
                progress.milestone().status().open() && progress.milestone().round() > 0;
        Context context = new Context(
                drafted,
                assigned,
                returned ? remarks.byStep(initiative, progress.phase()) : Map.of(),
                people.all(named),
                voteDelays.notes(
                        listed.stream().flatMap(it -> it.open().stream()).toList()),
                changedSources.of(initiative, correctable(progress)));
        return steps.stream().map(it -> row(it, context)).toList();
    }

    /** The completed tasks of a phase that the council does not have. */
    private static List<TaskRow> correctable(PhaseProgress progress) {
        boolean open = progress.initiative().isActive()
                && progress.milestone().status().open();
        return progress.steps().stream()
                .filter(it -> open && it.state() == StepState.DONE && AsOfTime.read() == null)
                .flatMap(it -> Stream.ofNullable(it.lastDone()))
                .toList();
    }

    private StepRow row(TeamStep found, Context context) {
        PhaseStep step = found.step();
        StepDraftTable.Summary draft = context.drafts.get(step.form());
        // A completed to-do belongs to the earlier work on a step that is done again.
        Optional<Todo> todo = Optional.ofNullable(context.todos.get(step.form()))
                .filter(it ->
                        !it.done() || step.lastDone() == null || step.state().isFinished());
        List<PersonView> candidates = assignStep.permission(found).isGranted()
                ? context.people.values().stream()
                        .filter(it -> it.enabled() && found.holders().contains(it.id()))
                        .sorted(Comparator.comparing(PersonView::displayName))
                        .toList()
                : List.of();
        List<ChangedSources.Source> changed = context.changedSources.getOrDefault(step.form(), List.of());
        return new StepRow(
                found,
                step.state() == StepState.NOT_STARTED && draft != null ? StepState.DRAFTED : step.state(),
                responsible(step, todo.orElse(null))
                        .or(() -> todo.map(Todo::assignee))
                        .map(context.people::get)
                        .orElse(null),
                todo.orElse(null),
                step.isPending()
                        && found.initiative().isActive()
                        && todo.filter(it -> !it.done() && it.due().isBefore(dates.today()))
                                .isPresent(),
                note(step, draft, context),
                context.remarks.getOrDefault(step.form(), List.of()),
                changed,
                Stream.ofNullable(changed.isEmpty() ? null : step.lastDone())
                        .flatMap(task -> corrections.stream().flatMap(it -> it.page(task.facts()).stream()))
                        .findFirst()
                        .orElse(null),
                candidates,
                commands.permits(RemindOfStep.class, found));
    }

    private static Optional<UUID> responsible(PhaseStep step, @Nullable Todo todo) {
        return step.state() == StepState.DONE
                ? Optional.ofNullable(step.lastDone()).map(TaskRow::doneBy)
                : StepWorker.of(step.open(), todo).map(StepWorker::person);
    }

    private String note(PhaseStep step, StepDraftTable.@Nullable Summary draft, Context context) {
        List<String> notes = new ArrayList<>();
        if (step.kind() == PhaseStep.Kind.IF_NEEDED || step.kind() == PhaseStep.Kind.REMOVED) {
            notes.add(text("phase.step." + step.kind()));
        }

        step.open().stream()
                .flatMap(it -> Stream.ofNullable(context.delayNotes.get(it.id())))
                .findFirst()
                .ifPresent(notes::add);
        // Other tasks are due with the milestone, whose date is in the heading.
        step.open().stream()
                .filter(it -> it.workingDays() != null && !it.held())
                .flatMap(it -> Stream.ofNullable(it.due()))
                .findFirst()
                .ifPresent(it -> notes.add(text("phase.step.term", dates.due(it))));
        if (draft != null) {
            String author = Optional.ofNullable(context.people.get(draft.savedBy()))
                    .map(PersonView::displayName)
                    .orElse("");
            notes.add(text("phase.step.draft", author, dates.day(draft.savedAt())));
            if (draft.hasConflicts()) {
                notes.add(text("phase.step.conflict"));
            }
        }
        return String.join(" · ", notes);
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
