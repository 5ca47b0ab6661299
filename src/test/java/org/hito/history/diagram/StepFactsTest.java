package org.hito.history.diagram;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.project.decision.GateDecisionView;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.engine.Processes.StepRun;
import org.junit.jupiter.api.Test;

/** How the runs of a step add up, and which run of a gate took a decision. */
class StepFactsTest {

    @Test
    void simultaneousRunsCountOnceAndTheTimeBetweenRunsNotAtAll() {
        StepFacts facts = facts(run(0, 10), run(0, 4), run(2, 12), run(100, 103));

        assertThat(facts.took()).isEqualTo(Duration.ofSeconds(15));
        assertThat(facts.date()).isEqualTo(Instant.ofEpochSecond(103));
        assertThat(facts.state()).isEqualTo("DONE");
    }

    @Test
    void aStepThatIsRepeatedIsActiveSinceItWasReachedAgain() {
        StepFacts facts = facts(run(0, 10), run(50, null));

        assertThat(facts.state()).isEqualTo("ACTIVE");
        assertThat(facts.date()).isEqualTo(Instant.ofEpochSecond(50));
        assertThat(facts.took()).isNull();
    }

    @Test
    void aCancelledStepIsNeitherDoneNorUnreached() {
        assertThat(facts(new StepRun("Step", Instant.EPOCH, Instant.EPOCH, true, null))
                        .state())
                .isEqualTo("CANCELLED");
        assertThat(facts().state()).isEqualTo("OPEN");
    }

    @Test
    void decisionsOfTheSameSecondGoToTheRunsInOrder() {
        assertThat(numbers(
                        List.of(gate("a", 5, 5), gate("b", 5, 5), gate("c", 5, null)),
                        decision(1, GateOutcome.HOLD, 5),
                        decision(2, GateOutcome.GO, 5),
                        decision(3, GateOutcome.RECYCLE, 5)))
                .isEqualTo(Map.of("a", List.of(1, 2), "b", List.of(3), "c", List.of()));
    }

    @Test
    void aRecalledRunAndACancellationBetweenGatesMatchNothing() {
        assertThat(numbers(
                        List.of(gate("recalled", 0, 10), gate("reopened", 30, 40)),
                        decision(1, GateOutcome.KILL, 20),
                        decision(2, GateOutcome.GO, 40)))
                .isEqualTo(Map.of("recalled", List.of(), "reopened", List.of(2)));
    }

    private static Map<String, List<Integer>> numbers(List<ProcessNode> runs, GateDecisionView... decisions) {
        return GateRuns.match(runs, List.of(decisions)).entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        it -> it.getValue().stream()
                                .map(GateDecisionView::number)
                                .toList()));
    }

    private static ProcessNode gate(String id, int from, Integer until) {
        return new ProcessNode(
                id,
                "project-gate",
                "d",
                1,
                "key",
                "ACTIVE",
                null,
                List.of(),
                List.of(),
                Map.of(),
                List.of(run(from, until)),
                List.of());
    }

    private static GateDecisionView decision(int number, GateOutcome outcome, int second) {
        UUID id = new UUID(0, 1);
        return new GateDecisionView(
                id,
                "",
                "",
                id,
                "",
                number,
                Gate.G1,
                outcome,
                Instant.ofEpochSecond(second),
                null,
                null,
                "",
                null,
                BigDecimal.ZERO,
                null,
                List.of(),
                null,
                false,
                false);
    }

    private static StepFacts facts(StepRun... runs) {
        return new StepFacts(List.of(runs), List.of(), List.of());
    }

    private static StepRun run(int from, Integer until) {
        return new StepRun(
                "Step", Instant.ofEpochSecond(from), until == null ? null : Instant.ofEpochSecond(until), false, null);
    }
}
