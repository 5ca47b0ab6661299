package org.hito.creation.phase.process;

import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.creation.phase.PhaseModels;
import org.hito.creation.phase.PlannedDates;
import org.hito.creation.phase.VoteDelayMessages;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Phase;
import org.hito.initiative.TeamRole;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Assigns an initiative's creation tasks to its team, due on the planned date of their phase's milestone. Steps with the
 * same name in every phase are labelled with their milestone.
 */
@Component
class CreationTasks implements TaskScopes, TaskSubjects {

    private static final Set<String> IN_EVERY_PHASE =
            Set.of("UserTask_AnswerRemarks", "UserTask_JustifyGaps", "UserTask_ReworkStep");

    private final PlannedDates dates;
    private final MessageSource texts;
    private final Initiatives initiatives;
    private final VoteDelayMessages voteDelayMessages;

    CreationTasks(
            PlannedDates dates, MessageSource texts, Initiatives initiatives, VoteDelayMessages voteDelayMessages) {
        this.dates = dates;
        this.texts = texts;
        this.initiatives = initiatives;
        this.voteDelayMessages = voteDelayMessages;
    }

    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return Map.of();
    }

    @Override
    public Map<String, String> ofTasks(Collection<TaskRow> tasks) {
        Map<String, String> subjects = new HashMap<>(voteDelayMessages.notes(tasks));
        tasks.stream()
                .filter(it -> IN_EVERY_PHASE.contains(it.element()))
                .forEach(it -> subjects.putIfAbsent(it.id(), milestone(PhaseModels.of(it.process()))));
        return subjects;
    }

    private String milestone(Phase phase) {
        String name = texts.getMessage("creation.milestone." + phase, null, LocaleContextHolder.getLocale());
        return texts.getMessage(
                "creation.milestone", new Object[] {phase.number(), name}, LocaleContextHolder.getLocale());
    }

    @Override
    public Set<String> processes() {
        return Stream.concat(
                        Stream.of(PhaseModels.LIFECYCLE),
                        Arrays.stream(Phase.values()).map(PhaseModels::process))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** A step between phases counts towards the next milestone to be submitted, or else towards the last one. */
    @Override
    public String partOf(String process, String businessKey) {
        if (!process.equals(PhaseModels.LIFECYCLE)) {
            return process;
        }
        Initiative initiative = initiatives.get(UUID.fromString(businessKey));
        Phase current = Objects.requireNonNullElse(initiative.phase(), Phase.MOBILISATION);
        return PhaseModels.process(EnumSet.range(current, Phase.IMPLEMENTATION).stream()
                .filter(it -> initiative.milestone(it).status().open())
                .findFirst()
                .orElse(Phase.IMPLEMENTATION));
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        UUID initiative = UUID.fromString(businessKey);
        // Earlier releases stored no phase for the launch.
        Phase phase = PhaseModels.phase(process).orElse(Phase.IMPLEMENTATION);
        Map<String, UUID> holders =
                Arrays.stream(TeamRole.values()).collect(Collectors.toMap(TeamRole::modelName, role -> initiative));
        return new TaskScope(initiative, null, dates.of(initiative, phase), holders);
    }
}
