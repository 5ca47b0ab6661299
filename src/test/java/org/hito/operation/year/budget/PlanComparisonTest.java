package org.hito.operation.year.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when the changes to a plan of 100, with actions of 60, 40 and no cost, need an amendment at a tolerance of 10 %. */
class PlanComparisonTest {

    private static final LocalDate DAY = LocalDate.of(2027, 3, 1);

    /** A cost of -1 drops the action. An added cost of -1 adds none. */
    @ParameterizedTest
    @CsvSource({
        "60, 40, 0, -1, NONE",
        "70, 40, 0, -1, WITHIN_TOLERANCE",
        "71, 40, 0, -1, NEEDED",
        "68, 32, 0, -1, WITHIN_TOLERANCE",
        "66, 46, 0, -1, NEEDED",
        "49, 40, 0, -1, NEEDED",
        "60, 40, 0, 0, WITHIN_TOLERANCE",
        "65, 40, 0, 6, NEEDED",
        "60, -1, 0, -1, NEEDED",
        "60, 40, -1, -1, NEEDED"
    })
    void increasesAndDecreasesAreAddedUpSeparately(
            int first, int second, int free, int added, AmendmentStatus expected) {
        Map<UUID, BigDecimal> approved = new HashMap<>();
        List<YearAction> plan = new ArrayList<>();
        List<YearAction> dropped = new ArrayList<>();
        Map.of(60, first, 40, second, 0, free).forEach((before, now) -> {
            YearAction action = action(now < 0 ? before : now);
            approved.put(action.id(), BigDecimal.valueOf(before));
            (now < 0 ? dropped : plan).add(action);
        });
        if (added >= 0) {
            plan.add(action(added));
        }

        assertThat(PlanComparison.of(approved, plan, dropped).status(10)).isEqualTo(expected);
    }

    @Test
    void withoutAnApprovedBudgetAnyCostNeedsAnAmendment() {
        assertThat(PlanComparison.of(Map.of(), List.of(action(1)), List.of()).status(10))
                .isEqualTo(AmendmentStatus.NEEDED);
    }

    @Test
    void anActionThatWasAddedAndDroppedIsNoChange() {
        assertThat(PlanComparison.of(Map.of(), List.of(), List.of(action(90))).changes())
                .isEmpty();
    }

    private static YearAction action(int cost) {
        return YearAction.planned(
                StrategicAxis.INNOVATION,
                "Feria",
                "Informe",
                "Ana",
                DAY,
                DAY,
                false,
                cost == 0 ? null : BigDecimal.valueOf(cost),
                null);
    }
}
