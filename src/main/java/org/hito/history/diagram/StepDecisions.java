package org.hito.history.diagram;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.project.register.ProjectModels;
import org.hito.workflow.engine.Processes.ProcessNode;

/** The decisions that a tree of processes took, as far as the current user may read them. */
final class StepDecisions {

    static final String VOTE = "council-approval";

    /** The processes whose result is the decision of the process that they call. */
    private static final Set<String> ENDING_IN_A_DECISION =
            Set.of(ProjectModels.STAGE, ProjectModels.SHORT_STAGE, ProjectModels.GATE, "request-vote");

    private static final Set<String> BALLOTS = Set.of("UserTask_VoteOnMilestone", "UserTask_ChooseAmong");

    private final Map<String, List<StepDecision>> byProcess;

    /** @param byProcess those of each council approval and gate, by the id of the process instance */
    StepDecisions(Map<String, List<StepDecision>> byProcess) {
        this.byProcess = byProcess;
    }

    /** The decisions of a called process, oldest first. Who may not read a gate's decision may still read its council's vote. */
    List<StepDecision> of(ProcessNode called) {
        List<StepDecision> own = byProcess.getOrDefault(called.id(), List.of());
        return own.isEmpty() && ENDING_IN_A_DECISION.contains(called.definition())
                ? called.children().stream().flatMap(it -> of(it).stream()).toList()
                : own;
    }

    /** The decisions that were taken at a user task. */
    List<StepDecision> at(ProcessNode node, String element) {
        List<StepDecision> own = byProcess.getOrDefault(node.id(), List.of());
        if (node.definition().equals(VOTE)) {
            return BALLOTS.contains(element) ? own : List.of();
        }
        Set<Long> completions = node.runs().stream()
                .filter(it -> it.element().equals(element))
                .flatMap(it -> Stream.ofNullable(it.left()))
                .map(Instant::getEpochSecond)
                .collect(Collectors.toSet());
        return ProjectModels.DECISIONS.contains(element)
                ? own.stream().filter(it -> isAtOneOf(it, completions)).toList()
                : List.of();
    }

    /** The task ends just after its decision. */
    private static boolean isAtOneOf(StepDecision decision, Set<Long> seconds) {
        Instant at = decision.at();
        return at != null
                && seconds.stream()
                        .anyMatch(it -> Math.abs(it - at.getEpochSecond())
                                <= Duration.ofMinutes(1).toSeconds());
    }
}
