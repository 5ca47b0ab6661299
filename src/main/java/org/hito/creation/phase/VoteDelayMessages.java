package org.hito.creation.phase;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.Phase;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.step.SideTasks;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Builds the localised messages that say which open tasks delay the council's vote on a milestone. The vote opens only when
 * all tasks of the phase are done.
 */
@Component
public class VoteDelayMessages {

    private static final String SUBMIT = "UserTask_SubmitMilestone";

    private final SideTasks tasks;
    private final MessageSource messages;

    VoteDelayMessages(SideTasks tasks, MessageSource messages) {
        this.tasks = tasks;
        this.messages = messages;
    }

    /** For the director who is about to submit the milestone. */
    public Optional<String> beforeSubmission(UUID initiative, Phase phase) {
        return sentence("creation.vote-will-wait-for", initiative, phase);
    }

    /** Empty unless the director has submitted the milestone and its vote is not open yet. */
    public Optional<String> afterSubmission(UUID initiative, Phase phase) {
        return tasks.runningPast(SUBMIT, List.of(initiative.toString())).isEmpty()
                ? Optional.empty()
                : sentence("creation.vote-waits-for", initiative, phase);
    }

    /** A note for each of the chamber's own tasks that a vote waits for, by task id. */
    public Map<String, String> notes(Collection<TaskRow> all) {
        List<TaskRow> own = all.stream()
                .filter(it -> it.state() == TaskRow.State.OPEN && !ShippedModels.hasForm(it.form()))
                .filter(it -> PhaseModels.phase(it.partOf()).isPresent())
                .toList();
        Set<String> submitted =
                tasks.runningPast(SUBMIT, own.stream().map(TaskRow::businessKey).toList());
        return own.stream()
                .filter(it -> submitted.contains(it.businessKey()))
                .collect(Collectors.toMap(
                        TaskRow::id,
                        it -> text(
                                "creation.vote-waits",
                                PhaseModels.of(it.partOf()).number())));
    }

    private Optional<String> sentence(String key, UUID initiative, Phase phase) {
        List<String> open = tasks.otherOpenNames(SUBMIT, PhaseModels.process(phase), initiative.toString());
        return open.isEmpty() ? Optional.empty() : Optional.of(text(key, String.join("; ", open)));
    }

    private String text(String key, Object argument) {
        return messages.getMessage(key, new Object[] {argument}, LocaleContextHolder.getLocale());
    }
}
