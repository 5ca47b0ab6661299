package org.hito.project.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.hito.project.document.GateProgress.GateStep;
import org.hito.project.document.GateProgress.Place;
import org.hito.project.document.ProjectView.Decision;
import org.hito.project.register.Gate;
import org.hito.project.register.GateOutcome;
import org.hito.project.register.ProjectStatus;
import org.junit.jupiter.api.Test;

/** Tests the display of a project's progress through its gates. */
class GateProgressTest {

    @Test
    void marksGatesAsPassedCurrentOrAhead() {
        List<GateStep> legs = legs(Gate.G1, ProjectStatus.ACTIVE, decision(Gate.G0, GateOutcome.GO));
        assertThat(legs)
                .extracting(GateStep::place)
                .containsExactly(Place.PASSED, Place.HERE, Place.AHEAD, Place.AHEAD, Place.AHEAD);
        assertThat(legs).extracting(GateStep::status).containsExactly("GO", "ACTIVE", "PENDING", "PENDING", "PENDING");
    }

    @Test
    void gateShowsItsLastDecisionAndTheNumberOfDecisions() {
        GateStep gateStep = legs(
                        Gate.G1,
                        ProjectStatus.HELD,
                        decision(Gate.G0, GateOutcome.GO),
                        decision(Gate.G1, GateOutcome.RECYCLE),
                        decision(Gate.G1, GateOutcome.HOLD))
                .get(1);
        assertThat(gateStep.times()).isEqualTo(2);
        assertThat(gateStep.status()).isEqualTo("HELD");
        assertThat(gateStep.last().decision()).isEqualTo(GateOutcome.HOLD);
    }

    @Test
    void aReopenedGateDoesNotShowItsCancellation() {
        assertThat(legs(Gate.G0, ProjectStatus.ACTIVE, decision(Gate.G0, GateOutcome.KILL))
                        .getFirst()
                        .last())
                .isNull();
    }

    @Test
    void closedProjectHasPassedAllGates() {
        assertThat(legs(Gate.G4, ProjectStatus.CLOSED)).isNotEmpty().allMatch(it -> it.place() == Place.PASSED);
    }

    private static List<GateStep> legs(Gate gate, ProjectStatus status, Decision... decisions) {
        return GateProgress.legs(gate, status, List.of(decisions), _ -> false);
    }

    private static Decision decision(Gate gate, GateOutcome outcome) {
        return new Decision(
                gate,
                outcome,
                "Razones",
                null,
                "Ana",
                null,
                null,
                List.of(),
                null,
                BigDecimal.ZERO,
                Instant.EPOCH,
                false);
    }
}
