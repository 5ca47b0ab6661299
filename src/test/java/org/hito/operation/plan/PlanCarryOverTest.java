package org.hito.operation.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.LocalDate;
import java.util.List;
import org.hito.platform.community.WorkingDays;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;

class PlanCarryOverTest {

    private static final LocalDate JANUARY = LocalDate.of(2027, 1, 1);

    private final WorkingDays workingDays = TestClock.workingDays();

    private final YearAction exporting = action("Exportar", "2026-02-01", "2026-03-03", false);
    private final YearAction laboratory =
            action("Laboratorio", "2026-03-01", "2026-06-30", false).progressed(100, null);
    private final YearAction network = action("Red", "2026-07-01", "2026-10-30", true);
    private final YearAction telling =
            action("Contar", "2026-11-02", "2026-12-10", true).waitingFor(List.of(exporting.id()));

    @Test
    void dependencyOnACompletedActionIsDroppedNotReassigned() {
        List<YearAction> left = PlanCarryOver.of(List.of(exporting, laboratory, network, telling));

        assertThat(left)
                .extracting(YearAction::name, YearAction::waits, YearAction::waitsFor)
                .containsExactly(
                        tuple("Exportar", false, List.of()),
                        tuple("Red", false, List.of()),
                        tuple("Contar", false, List.of(exporting.id(), network.id())));
    }

    @Test
    void carriedOverActionStartsAfterItsPredecessorsEnd() {
        List<YearAction> plan = PlanCarryOver.within(
                PlanCarryOver.of(List.of(exporting, laboratory, network, telling)),
                JANUARY,
                LocalDate.of(2027, 12, 31),
                workingDays);

        assertThat(plan)
                .extracting(YearAction::start, YearAction::end)
                .containsExactly(
                        tuple(JANUARY, LocalDate.of(2027, 1, 31)),
                        tuple(JANUARY, LocalDate.of(2027, 5, 2)),
                        tuple(LocalDate.of(2027, 5, 3), LocalDate.of(2027, 6, 10)));
    }

    @Test
    void anActionThatEndsBeforeItStartsIsProposedForOneDay() {
        List<YearAction> plan = PlanCarryOver.within(
                List.of(action("Feria", "2026-10-29", "2025-12-23", false)),
                JANUARY,
                LocalDate.of(2027, 12, 31),
                workingDays);

        assertThat(plan).extracting(YearAction::start, YearAction::end).containsExactly(tuple(JANUARY, JANUARY));
    }

    private static YearAction action(String name, String start, String end, boolean waits) {
        return YearAction.planned(
                StrategicAxis.INNOVATION,
                name,
                "Acta",
                "Ana",
                LocalDate.parse(start),
                LocalDate.parse(end),
                waits,
                null,
                null);
    }
}
