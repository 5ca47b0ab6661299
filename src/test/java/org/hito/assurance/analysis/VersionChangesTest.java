package org.hito.assurance.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.hito.assurance.analysis.VersionChange.Kind;
import org.hito.workflow.engine.Models.Part;
import org.junit.jupiter.api.Test;

/** Checks that adding or removing a step is not reported as moving other steps, but reordering is. */
class VersionChangesTest {

    private static final Part START = part("start");

    @Test
    void insertedStepDoesNotMarkItsNeighboursAsMoved() {
        List<VersionChange> changes = between(
                List.of(START, part("ask", "start"), part("answer", "ask")),
                List.of(START, part("ask", "start"), part("check", "ask"), part("answer", "check")));

        assertThat(changes)
                .extracting(VersionChange::kind, VersionChange::element)
                .containsExactly(row(Kind.ADDED, "check"));
    }

    @Test
    void removedStepDoesNotMarkItsNeighboursAsMoved() {
        List<VersionChange> changes = between(
                List.of(START, part("ask", "start"), part("check", "ask"), part("answer", "check")),
                List.of(START, part("ask", "start"), part("answer", "ask")));

        assertThat(changes)
                .extracting(VersionChange::kind, VersionChange::element)
                .containsExactly(row(Kind.REMOVED, "check"));
    }

    @Test
    void swappedStepsReportTheirOldAndNewPredecessors() {
        List<VersionChange> changes = between(
                List.of(START, part("ask", "start"), part("answer", "ask")),
                List.of(START, part("ask", "answer"), part("answer", "start")));

        assertThat(changes)
                .containsExactlyInAnyOrder(
                        new VersionChange(Kind.MOVED, "ask", "ask", "start", "answer"),
                        new VersionChange(Kind.MOVED, "answer", "answer", "ask", "start"));
    }

    @Test
    void unnamedGatewaysAreNoSteps() {
        Part gateway = new Part("gateway", null, null, null, List.of("start"));

        assertThat(between(List.of(START, part("ask", "start")), List.of(START, gateway, part("ask", "gateway"))))
                .isEmpty();
    }

    private static List<VersionChange> between(List<Part> before, List<Part> after) {
        return ModelChanges.between(before, after, (id, drawn) -> drawn);
    }

    private static org.assertj.core.groups.Tuple row(Kind kind, String element) {
        return org.assertj.core.api.Assertions.tuple(kind, element);
    }

    private static Part part(String id, String... after) {
        return new Part(id, id, null, null, List.of(after));
    }
}
