package org.hito.creation.progress;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hito.initiative.Initiative;
import org.hito.initiative.Phase;
import org.hito.platform.text.Excerpts;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.TaskOperations;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.page.NextStepFinder;
import org.hito.workflow.task.step.PlannedTask;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Says in one sentence whom a phase waits for, or when it can be written. */
@Component
class PhaseStatusTexts {

    /** The status is one line. The step has the whole text. */
    private static final int QUOTED = 500;

    private final TaskOperations tasks;
    private final ObjectProvider<NextStepFinder.AssigneeNames> assigneeNames;
    private final MessageSource messages;
    private final Models models;
    private final FormEntries entries;

    PhaseStatusTexts(
            TaskOperations tasks,
            ObjectProvider<NextStepFinder.AssigneeNames> assigneeNames,
            MessageSource messages,
            Models models,
            FormEntries entries) {
        this.tasks = tasks;
        this.assigneeNames = assigneeNames;
        this.messages = messages;
        this.models = models;
        this.entries = entries;
    }

    String of(PhaseProgress progress, List<StepRow> rows) {
        Initiative initiative = progress.initiative();
        Phase phase = progress.phase();
        if (progress.milestone().status().approved()) {
            return text(progress.milestone().broughtIn() ? "phase.status.brought-in" : "phase.status.approved");
        }
        if (!initiative.isActive()) {
            return text("phase.status." + initiative.status());
        }
        if (!progress.milestone().status().open()) {
            return text("phase.status.council");
        }
        if (!WritablePhases.current(initiative).equals(Optional.of(phase))) {
            if (progress.milestone().round() > 0) {
                return text("phase.status.reopened");
            }
            boolean writable = WritablePhases.writable(initiative).equals(Optional.of(phase));
            return text(writable ? "phase.status.ahead" : "problem.step.later-phase", phase.number() - 1);
        }
        return rows.stream()
                .filter(it -> it.state() == StepState.OPEN)
                .findFirst()
                .map(it -> ofLoop(progress).map(loop -> loop + " ").orElse("") + waitsFor(it))
                .orElseGet(() -> withoutOpenStep(initiative));
    }

    /** Names the step whose answer has sent the phase back. */
    Optional<String> ofLoop(PhaseProgress progress) {
        return progress.sentBackBy().map(PhaseStep::planned).map(this::sentBack);
    }

    private String sentBack(PlannedTask step) {
        String title = models.labelIn(step.definition(), step.element(), LocaleContextHolder.getLocale());
        return text("phase.status.loop", title)
                + entries.newest(step.initiative(), step.form())
                        .map(it -> it.data().path("whatToChange").asString(""))
                        .filter(it -> !it.isBlank())
                        .map(it -> " " + text("phase.status.review", Excerpts.wholeWordsWithin(it, QUOTED)))
                        .orElse("");
    }

    private String waitsFor(StepRow row) {
        TaskRow task = row.step().open().get(0);
        String names = row.responsible() != null && !row.isReady()
                ? row.responsible().displayName()
                : assigneeNames.stream().flatMap(it -> it.names(task).stream()).collect(Collectors.joining(", "));
        return text(names.isEmpty() ? "phase.status.nobody" : "phase.status.person", row.title(), names);
    }

    private String withoutOpenStep(Initiative initiative) {
        boolean advisers = tasks.openIn(initiative.id()).stream()
                .anyMatch(it -> it.process().equals("advisory-opinion") && it.project() == null);
        return text(advisers ? "phase.status.advisers" : "phase.status.automatic");
    }

    private String text(String key, Object... args) {
        return messages.getMessage(key, args, LocaleContextHolder.getLocale());
    }
}
