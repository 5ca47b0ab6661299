package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.hito.council.rule.Vote;
import org.hito.finance.MoneyFixture;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;

/** Tests the dates and the funding gap of the weeks around New Year. */
@HitoTest
@AtDepth(Depth.CI)
class NewYearIT extends YearTestBase {

    @Test
    void theGapCountsTheOpeningCashAndAPledgeThatWasPaidInAdvanceOnce() {
        LocalDate december = LocalDate.of(year, 12, 10);
        moveTo(december);
        String gap = "/coverage/stillToFinance";
        send(201, home + "/years", Map.of("year", year + 1));
        plan(action("Feria", year + 1, 100_000));
        creation.council(stage, Vote.APPROVE);
        moveTo(LocalDate.of(year + 1, 1, 12));
        long before = read(home + "/funding").at(gap).asLong();

        MoneyFixture money = new MoneyFixture(context, stage);
        String pledge = money.pledge(700, "pledgedOn", december, "due", LocalDate.of(year + 1, 2, 1));
        money.receive(pledge, 500, "day", december);
        money.spend(pledge, 40, "day", december);
        money.spend(pledge, 9);

        assertThat(read(home + "/funding").at(gap).asLong()).isEqualTo(before - 660);
        String shown = String.format(Locale.GERMANY, "%,d", before - 660);
        assertThat(page(home + "/funding")).contains("data-money=\"gap\">" + shown);
        assertThat(read(home + "/status").toString())
                .contains("Falta financiar " + shown, "del presupuesto de " + (year + 1));
    }

    @Test
    void aMeasurementThatWasDueOnTheLastDayOfAYearProposesThatDay() {
        LocalDate end = LocalDate.of(year, 12, 31);
        moveTo(end);
        String indicator = read(home + "/indicators").at("/items/0/id").asString();
        send(
                201,
                "/indicators/" + indicator + "/measurements",
                Map.of("data", Map.of("day", end, "value", 12, "source", "Encuesta")));

        moveTo(end.plusYears(1).plusDays(3));

        assertThat(read("/forms/record-measurement?about=" + indicator)
                        .at("/data/day")
                        .asString())
                .isEqualTo(end.plusYears(1).toString());
    }

    @Test
    void aFirstPlanForNextYearIsDueOnTheLastDayOfThisOne() {
        OperatingYear first =
                OperatingYear.begun(UUID.randomUUID(), year + 1, LocalDate.of(year, 10, 5), clock.instant());

        assertThat(context.getBean(YearDueDates.class)
                        .due(first)
                        .atZone(TestClock.ZONE)
                        .toLocalDate())
                .isEqualTo(LocalDate.of(year, 12, 31));
    }
}
