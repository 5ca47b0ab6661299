package org.hito.workflow.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.hito.workflow.engine.Processes.ProcessNode;
import org.hito.workflow.engine.Processes.Visits;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests how the sequence flows that a token took are derived from the times at which elements were entered and left. */
class WalkedFlowsTest {

    @Test
    void aFlowThatLeadsBackWasTakenOnlyIfItsTargetWasEnteredAgain() {
        ProcessNode once = node(Map.of("Idea", visits(1, 2), "Gateway", visits(2, 2), "Screening", visits(2, null)));
        assertThat(once.went("Gateway", "Screening")).isTrue();
        assertThat(once.went("Gateway", "Idea")).isFalse();

        ProcessNode again = node(Map.of("Idea", visits(1, 2).and(visits(2, 3)), "Gateway", visits(2, 2)));
        assertThat(again.went("Gateway", "Idea")).isTrue();
    }

    @Test
    void flowIsNotTakenIfItsSourceIsStillActiveOrWasNeverEntered() {
        ProcessNode node = node(Map.of("Idea", visits(1, null), "Gateway", visits(2, 2)));
        assertThat(node.went("Idea", "Gateway")).isFalse();
        assertThat(node.went("Elsewhere", "Gateway")).isFalse();
    }

    @Test
    void eachPassOfAGatewayTakesTheFlowWhoseTargetWasEnteredNext() {
        List<String> ways = List.of("Justify", "Submit");
        ProcessNode gaps = ordered("Check", "Gateway", "Justify", "Submit");
        assertThat(gaps.chose("Gateway", ways, "Justify")).isTrue();
        assertThat(gaps.chose("Gateway", ways, "Submit")).isFalse();

        ProcessNode both = ordered("Gateway", "Justify", "Submit", "Check", "Gateway", "Notice", "Submit");
        assertThat(both.chose("Gateway", ways, "Justify")).isTrue();
        assertThat(both.chose("Gateway", ways, "Submit")).isTrue();
        assertThat(ordered("Submit", "Gateway").chose("Gateway", ways, "Submit"))
                .isFalse();
    }

    private static ProcessNode ordered(String... elements) {
        return node(Map.of(), List.of(elements));
    }

    private static Visits visits(int entered, @Nullable Integer left) {
        return new Visits(Instant.ofEpochSecond(entered), left == null ? null : Instant.ofEpochSecond(left));
    }

    private static ProcessNode node(Map<String, Visits> visits) {
        return node(visits, List.of());
    }

    private static ProcessNode node(Map<String, Visits> visits, List<String> order) {
        return new ProcessNode(
                "1",
                "project-gating",
                "d",
                1,
                "key",
                "ACTIVE",
                null,
                List.of(),
                List.of(),
                visits,
                order.stream()
                        .map(it -> new Processes.StepRun(it, Instant.EPOCH, null, false, null))
                        .toList(),
                List.of());
    }
}
