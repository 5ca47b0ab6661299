package org.hito.operation.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import org.hito.platform.community.WorkingDays;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;

class ActionMoveTest {

    private static final LocalDate MONDAY = LocalDate.of(2027, 2, 1);

    private final WorkingDays workingDays = TestClock.workingDays();

    private final YearAction study = action("Estudio", MONDAY, MONDAY, false);
    private final YearAction agreement = action("Convenio", MONDAY.plusDays(1), MONDAY.plusDays(4), true);
    private final YearAction course = action("Curso", MONDAY.plusDays(7), MONDAY.plusDays(8), true);
    private final YearAction fair = action("Feria", MONDAY.plusDays(9), MONDAY.plusDays(9), false);

    @Test
    void delayShiftsDependentActionsByTheSameWorkingDays() {
        List<ActionMove> moves = moved(List.of(study, agreement, course, fair), true);

        assertThat(moves)
                .extracting(it -> it.after().name(), it -> it.after().end(), ActionMove::workingDays)
                .containsExactly(
                        tuple("Estudio", MONDAY.plusDays(2), 2),
                        tuple("Convenio", MONDAY.plusDays(8), 2),
                        tuple("Curso", MONDAY.plusDays(10), 2));
    }

    @Test
    void dependentActionsDoNotMoveIfCompletedOrIfCascadingIsOff() {
        assertThat(moved(List.of(study, agreement.progressed(100, null), course), true))
                .hasSize(1);
        assertThat(moved(List.of(study, agreement, course), false))
                .singleElement()
                .extracting(ActionMove::before)
                .isEqualTo(study);
    }

    @Test
    void startedActionKeepsItsStartDate() {
        YearAction early = agreement.progressed(20, null).begunBy(MONDAY);
        assertThat(early.start()).isEqualTo(MONDAY);
        assertThat(agreement.begunBy(MONDAY)).isEqualTo(agreement);

        assertThat(moved(List.of(study, early), true))
                .extracting(it -> it.after().start(), it -> it.after().end())
                .containsExactly(tuple(MONDAY, MONDAY.plusDays(2)), tuple(MONDAY, MONDAY.plusDays(8)));
    }

    @Test
    void actionWithSeveralPredecessorsShiftsByTheDelayOfTheLatest() {
        YearAction laboratory = action("Laboratorio", MONDAY, MONDAY.plusDays(1), false);
        YearAction opening = action("Apertura", MONDAY.plusDays(3), MONDAY.plusDays(3), false)
                .waitingFor(List.of(study.id(), laboratory.id()));
        YearAction visit =
                action("Visita", MONDAY.plusDays(4), MONDAY.plusDays(4), false).waitingFor(List.of(opening.id()));

        assertThat(moved(List.of(visit, opening, study, laboratory), true))
                .extracting(it -> it.after().name(), ActionMove::workingDays)
                .containsExactly(tuple("Estudio", 2), tuple("Visita", 1), tuple("Apertura", 1));
        assertThat(new ActionDependencies(List.of(Set.of(1), Set.of(0), Set.of())).firstBlockedByCycle())
                .contains(0);
    }

    @Test
    void dependentActionNeverStartsOnTheDayItsPredecessorEnds() {
        LocalDate friday = LocalDate.of(2026, 10, 30);
        YearAction network = action("Red", friday.minusDays(30), friday, false);
        YearAction telling = action("Contar", friday.plusDays(3), LocalDate.of(2026, 11, 6), true);

        assertThat(ActionMove.of(List.of(network, telling), network, LocalDate.of(2027, 2, 15), true, workingDays))
                .as("the first Monday of November is a holiday")
                .extracting(it -> it.after().start(), it -> it.after().end())
                .contains(tuple(LocalDate.of(2027, 2, 16), LocalDate.of(2027, 2, 19)));
    }

    private List<ActionMove> moved(List<YearAction> plan, boolean following) {
        return ActionMove.of(plan, study, MONDAY.plusDays(2), following, workingDays);
    }

    private static YearAction action(String name, LocalDate start, LocalDate end, boolean waits) {
        return YearAction.planned(StrategicAxis.INNOVATION, name, "Acta", "Ana", start, end, waits, null, null);
    }
}
