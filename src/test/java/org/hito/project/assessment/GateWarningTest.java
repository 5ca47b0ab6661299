package org.hito.project.assessment;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.project.register.Deliverable;
import org.hito.project.register.Gate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which high ratings the records contradict. */
class GateWarningTest {

    private static final GateFacts.DeliverableCounts DELIVERED = new GateFacts.DeliverableCounts(2, 2, 0, 0);

    @ParameterizedTest
    @CsvSource({"HIGH, 1000, true", "HIGH, 29999999, true", "HIGH, 30000000, false", "MEDIUM, 0, false"})
    void fundingNeedsHalfOfTheBudgetPledged(String rating, long pledged, boolean warned) {
        assertThat(GateWarning.of(rated(rating, "fundingSecured"), facts(pledged, 0, DELIVERED, List.of())))
                .isEqualTo(warned ? List.of(GateWarning.FUNDING_SECURED) : List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "DROPPED, 2027-02-01, true",
        "IN_PROGRESS, 2027-01-03, true",
        "IN_PROGRESS, 2027-01-04, false",
        "DONE, 2026-01-01, false"
    })
    void scheduleAndQualityNeedEveryDeliverableKept(Deliverable.Status status, LocalDate due, boolean warned) {
        var counts = GateFacts.DeliverableCounts.of(
                List.of(new Deliverable("Manual", "Ana", due, due, status, 0, null)), LocalDate.parse("2027-01-04"));

        assertThat(GateWarning.of(
                        rated("HIGH", "schedule", "quality", "budgetControl"), facts(0, 0, counts, List.of())))
                .isEqualTo(warned ? List.of(GateWarning.SCHEDULE, GateWarning.QUALITY) : List.of());
    }

    @Test
    void fundingInAnotherCurrencyGivesNoWarning() {
        BigDecimal none = BigDecimal.ZERO;
        var facts = new GateFacts(BigDecimal.TEN, none, none, none, none, none, List.of("9 USD"), DELIVERED, List.of());

        assertThat(GateWarning.of(rated("HIGH", "fundingSecured"), facts)).isEmpty();
    }

    @Test
    void budgetControlNeedsAllSpendingFunded() {
        assertThat(GateWarning.of(rated("HIGH", "budgetControl"), facts(0, 1, DELIVERED, List.of())))
                .containsExactly(GateWarning.BUDGET_CONTROL);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 10, 0, true", "0, 10, 5, false", "40, 100, 70, false", "40, 100, 69, true",
        "80, 90, 60, true", "80, 90, 85, false", "80, 80, 80, false", "80, 80, 79, false",
        "10, 6, 10, true", "10, 6, 8, false", "10, 6, 2, false", "10, 0, 6, true",
        "-10, -2, -2, false", "-10, -2, -7, true", "0, 10, , false"
    })
    void aResultIsComparedInTheDirectionOfItsTarget(
            BigDecimal baseline, BigDecimal target, BigDecimal measured, boolean under) {
        assertThat(new GateFacts.Result("Días", baseline, target, measured).underHalfway())
                .isEqualTo(under);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, false", "1, 1, false", "2, 1, true"})
    void moreThanHalfOfTheResultsMustBeMissed(int missed, int reached, boolean warned) {
        List<GateFacts.Result> results = IntStream.range(0, missed + reached)
                .mapToObj(it -> new GateFacts.Result(
                        "Ventas", BigDecimal.ZERO, BigDecimal.TEN, it < missed ? BigDecimal.ZERO : BigDecimal.TEN))
                .toList();

        assertThat(GateWarning.of(rated("HIGH", "resultsReached"), facts(0, 0, DELIVERED, results)))
                .isEqualTo(warned ? List.of(GateWarning.RESULTS_REACHED) : List.of());
    }

    @ParameterizedTest
    @CsvSource({"0, true", "10, false"})
    void resultsThatAreToBeKeptDoNotCount(BigDecimal sales, boolean warned) {
        var kept = new GateFacts.Result("Quejas", BigDecimal.TEN, BigDecimal.TEN, BigDecimal.ONE);
        var results = List.of(kept, kept, new GateFacts.Result("Ventas", BigDecimal.ZERO, BigDecimal.TEN, sales));

        assertThat(facts(0, 0, DELIVERED, results).mostResultsUnderHalf()).isEqualTo(warned);
    }

    @ParameterizedTest
    @CsvSource({
        "G3, 90000000, 0, true",
        "G4, 90000000, 0, true",
        "G2, 90000000, 0, false",
        "G3, 90000000, 1, false",
        "G4, 0, 0, false"
    })
    void anExecutionThatSpentNothingIsWarnedOfWithoutAnyRating(
            Gate gate, BigDecimal released, BigDecimal spent, boolean warned) {
        var facts = new GateFacts(
                released, released, released, released, spent, BigDecimal.ZERO, List.of(), DELIVERED, List.of());

        assertThat(GateWarning.of(new Assessment(gate, List.of(), 0, List.of(), "", List.of()), facts))
                .isEqualTo(warned ? List.of(GateWarning.NOTHING_SPENT) : List.of());
    }

    private static Assessment rated(String rating, String... criteria) {
        return new Assessment(
                Gate.G2,
                List.of(),
                100,
                Stream.of(criteria)
                        .map(it -> new Assessment.Part(it, 10, rating, 10))
                        .toList(),
                "",
                List.of());
    }

    private static GateFacts facts(
            long pledged, long unfunded, GateFacts.DeliverableCounts deliverables, List<GateFacts.Result> results) {
        return new GateFacts(
                BigDecimal.valueOf(60_000_000),
                BigDecimal.valueOf(pledged),
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                BigDecimal.valueOf(unfunded),
                List.of(),
                deliverables,
                results);
    }
}
