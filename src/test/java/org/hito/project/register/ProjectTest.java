package org.hito.project.register;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.platform.problem.StateConflict;
import org.hito.project.register.BudgetPart.Purpose;
import org.hito.project.register.Deliverable.Progress;
import org.hito.project.register.Deliverable.Status;
import org.junit.jupiter.api.Test;

/** Checks that only gate decisions advance a project, and that each releases the budget part of the next stage. */
class ProjectTest {

    private static final Instant NOW = Instant.parse("2030-03-04T15:00:00Z");
    private static final LocalDate DAY = LocalDate.parse("2030-06-30");

    @Test
    void goesFromTheIdeaToTheClosing() {
        Project project = proposed();
        decided(project, GateOutcome.GO, GateOutcome.GO);
        formulated(project, 2);

        assertThat(go(project)).isEqualTo(new GateResult("GO", BigDecimal.valueOf(600)));
        project.progress(List.of(done(), open()));
        assertThat(go(project)).isEqualTo(new GateResult(GateResult.CYCLE, BigDecimal.valueOf(400)));
        assertThat(project.gate()).isEqualTo(Gate.G3);
        project.progress(List.of(done()));
        assertThat(go(project)).isEqualTo(new GateResult("GO", BigDecimal.valueOf(50)));
        assertThat(project.stage()).isEqualTo(ProjectStage.EXECUTION);
        assertThat(project.gate()).isEqualTo(Gate.G4);
        go(project);

        assertThat(project.stage()).isEqualTo(ProjectStage.CLOSED);
        assertThat(project.status()).isEqualTo(ProjectStatus.CLOSED);
        assertThat(project.budget().released())
                .isEqualByComparingTo(project.budget().total());
    }

    @Test
    void reformulatingKeepsTheProgressOfMovedRenamedAndRescheduledDeliverables() {
        Project project = proposed();
        decided(project, GateOutcome.GO, GateOutcome.GO);
        formulated(project, 3);
        go(project);
        project.progress(List.of(done(), open(), new Progress(Status.DROPPED, 10, "Sin proveedor")));
        decided(project, GateOutcome.RECYCLE);
        LocalDate later = DAY.plusDays(7);

        project.formulate(new Formulation(
                List.of(
                        Deliverable.planned("new", "o", later, later),
                        Deliverable.planned("d3 renamed", "o", DAY, DAY),
                        Deliverable.planned("d2", "o", DAY, later),
                        Deliverable.planned("d1", "o", DAY, DAY)),
                List.of(),
                List.of(),
                List.of(),
                List.of()));

        assertThat(project.deliverables())
                .containsExactly(
                        Deliverable.planned("new", "o", later, later),
                        new Deliverable("d3 renamed", "o", DAY, DAY, Status.DROPPED, 10, "Sin proveedor"),
                        new Deliverable("d2", "o", DAY, later, Status.IN_PROGRESS, 30, null),
                        new Deliverable("d1", "o", DAY, DAY, Status.DONE, 100, null));
    }

    @Test
    void anotherDeliverableThatIsTypedOverARowStartsAnew() {
        List<Deliverable> before =
                List.of(new Deliverable("Catalgo de productos", "o", DAY, DAY, Status.DONE, 100, null));
        Deliverable other = Deliverable.planned("Rueda de negocios", "o", DAY, DAY);
        Deliverable renamed = Deliverable.planned("Catálogo digital", "p", DAY, DAY);
        Map<String, String> formerNames =
                Map.of("Rueda de negocios", "Catalgo de productos", "Catálogo digital", "Catalgo de productos");

        assertThat(Deliverable.replanned(before, List.of(other), formerNames)).containsExactly(other);
        assertThat(Deliverable.replanned(before, List.of(renamed), formerNames))
                .extracting(Deliverable::progress)
                .containsExactly(100);
    }

    @Test
    void cannotEnterAStageBeforeThePreviousGateIsPassed() {
        Project project = proposed();
        assertThatThrownBy(() -> project.enter(Gate.G1, false)).hasMessageContaining("before G0 is passed");

        project.decide(GateOutcome.GO, null, true, NOW);

        assertThatThrownBy(() -> project.enter(Gate.G2, true)).hasMessageContaining("before G1 is passed");
        assertThat(project.gate()).isEqualTo(Gate.G0);
    }

    @Test
    void finishingEarlyLeavesTheRemainingBudgetUnreleased() {
        Project project = proposed();
        decided(project, GateOutcome.GO, GateOutcome.GO);
        formulated(project, 1);
        decided(project, GateOutcome.GO);
        project.progress(List.of(done()));

        decided(project, GateOutcome.GO);

        assertThat(project.budget().released()).isEqualByComparingTo(String.valueOf(10 + 90 + 600 + 50));
    }

    @Test
    void recycledProjectDoesNotReleaseTheSameFundsTwice() {
        Project project = proposed();
        decided(project, GateOutcome.GO, GateOutcome.RECYCLE);
        assertThat(project.gate()).isEqualTo(Gate.G0);
        assertThat(project.recycled()).isTrue();

        assertThat(go(project).released()).isZero();

        assertThat(project.budget().released()).isEqualByComparingTo("10");
        assertThat(project.recycled()).isFalse();
    }

    @Test
    void goDecisionIsRejectedWhileMandatoryCriteriaAreUnmet() {
        Project project = proposed();

        assertThatThrownBy(() -> project.decide(GateOutcome.GO, null, false, NOW))
                .isInstanceOf(StateConflict.class)
                .hasMessage("problem.must-meet-open");
        assertThat(project.budget().released()).isZero();
    }

    @Test
    void freezesItsMoneyWhileHeldAndOnceKilled() {
        Project project = proposed();
        assertThat(project.frozen()).isFalse();
        project.decide(GateOutcome.HOLD, DAY, true, NOW);
        assertThat(project.frozen()).isTrue();
        assertThatThrownBy(() -> go(project)).hasMessage("problem.project-is.HELD");
        project.resume();
        assertThat(project.frozen()).isFalse();
        project.decide(GateOutcome.KILL, null, true, NOW);
        assertThat(project.frozen()).isTrue();
        assertThatThrownBy(() -> go(project)).hasMessage("problem.project-is.KILLED");
        assertThat(project.stage()).isEqualTo(ProjectStage.IDEA);
    }

    @Test
    void fundsStayFrozenUntilEverySpendingStopIsLifted() {
        Project project = proposed();
        decided(project, GateOutcome.GO, GateOutcome.GO);
        formulated(project, 1);
        decided(project, GateOutcome.GO);
        SpendingStop first = new SpendingStop(UUID.randomUUID(), "Firmar");
        SpendingStop second = new SpendingStop(UUID.randomUUID(), "Publicar");
        project.stop(first);
        project.stop(second);
        assertThat(project.frozen()).isTrue();
        assertThatThrownBy(() -> go(project)).hasMessage("problem.money-stopped");

        assertThat(project.liftStop(first.condition())).isFalse();
        assertThat(project.frozen()).isTrue();
        assertThat(project.liftStop(UUID.randomUUID())).isFalse();
        assertThat(project.liftStop(second.condition())).isTrue();

        assertThat(project.frozen()).isFalse();
        project.progress(List.of(done()));
        assertThat(go(project).released()).isEqualByComparingTo("50");
    }

    @Test
    void asksAboutAllDeliverablesAgainWhenNoneIsOpen() {
        Project project = proposed();
        decided(project, GateOutcome.GO, GateOutcome.GO);
        formulated(project, 2);
        decided(project, GateOutcome.GO);
        project.progress(List.of(done(), done()));
        decided(project, GateOutcome.GO, GateOutcome.RECYCLE);

        assertThat(project.reported()).hasSize(2);
    }

    private static Project proposed() {
        Proposal proposal = new Proposal(
                UUID.randomUUID(),
                null,
                new Idea("Marca", ProjectKind.TRADE, "s", "t", Intervention.ONE_TO_ONE, "b"),
                List.of(ExpectedResult.promised("r", "i", BigDecimal.ZERO, BigDecimal.ONE)),
                Budget.estimated(
                        BigDecimal.valueOf(10),
                        BigDecimal.valueOf(90),
                        BigDecimal.valueOf(1000),
                        BigDecimal.valueOf(50)));
        return Project.proposed(proposal, "PR-2030-001", UUID.randomUUID(), NOW);
    }

    private static void formulated(Project project, int deliverables) {
        project.formulate(new Formulation(
                Stream.iterate(1, n -> n + 1)
                        .limit(deliverables)
                        .map(n -> Deliverable.planned("d" + n, "o", DAY, DAY))
                        .toList(),
                List.of(
                        BudgetPart.planned(Purpose.EXECUTION, "uno", BigDecimal.valueOf(600)),
                        BudgetPart.planned(Purpose.EXECUTION, "dos", BigDecimal.valueOf(400)),
                        BudgetPart.planned(Purpose.CLOSING, null, BigDecimal.valueOf(50))),
                List.of(),
                List.of(),
                List.of()));
    }

    private static void decided(Project project, GateOutcome... outcomes) {
        for (GateOutcome outcome : outcomes) {
            decideAndMove(project, outcome);
        }
    }

    private static GateResult go(Project project) {
        return decideAndMove(project, GateOutcome.GO);
    }

    private static GateResult decideAndMove(Project project, GateOutcome outcome) {
        GateResult gateResult = project.decide(outcome, null, true, NOW);
        if (project.running()) {
            project.enter(null, outcome == GateOutcome.GO);
        }
        return gateResult;
    }

    private static Progress done() {
        return new Progress(Status.DONE, 0, null);
    }

    private static Progress open() {
        return new Progress(Status.IN_PROGRESS, 30, null);
    }
}
