package org.hito.finance.totals;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ContributionStatus;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.finance.ledger.Movement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how far an initiative's own resources cover its budget, exactly and in one currency, and which are overdue. */
class FundingCoverageTest {

    private static final ResourcePlan PLAN = new ResourcePlan(new BigDecimal("50"), "COP", new BigDecimal("2"));
    private static final LocalDate TODAY = LocalDate.of(2026, 6, 1);

    @Test
    void countsOnlyInitiativeContributionsInThePlansCurrency() {
        Funding funding = Funding.of(
                PLAN,
                List.of(
                        given("COP", null, "60.10", "20", ContributionSource.LOCAL),
                        given("USD", null, "1000", "0", ContributionSource.PRIVATE),
                        given("COP", UUID.randomUUID(), "500", "500", ContributionSource.LOCAL)),
                null,
                TODAY);

        FundingCoverage fundingCoverage = funding.coverage();
        assertThat(fundingCoverage.needed()).isEqualByComparingTo("100");
        assertThat(fundingCoverage.promised()).isEqualByComparingTo("60.10");
        assertThat(fundingCoverage.missing()).isEqualByComparingTo("39.90");
        assertThat(fundingCoverage.promisedPercent()).isEqualTo(60);
        assertThat(fundingCoverage.receivedPercent()).isEqualTo(20);
        assertThat(funding.sources())
                .extracting(
                        it -> it.currency() + " " + it.source() + " " + it.sum().promised())
                .containsExactly("COP LOCAL 560.1", "USD PRIVATE 1000");
    }

    @Test
    void aSurplusLeavesNothingMissingAndAZeroBudgetIsFullyCovered() {
        FundingCoverage much =
                FundingCoverage.of(PLAN, List.of(given("COP", null, "10", "250", ContributionSource.LOCAL)));
        assertThat(much.missing()).isEqualByComparingTo("0");
        assertThat(much.promisedPercent()).isEqualTo(250);

        FundingCoverage nothing =
                FundingCoverage.of(new ResourcePlan(BigDecimal.ZERO, "COP", BigDecimal.TEN), List.of());
        assertThat(nothing.promisedPercent()).isEqualTo(100);
    }

    @Test
    void anUnpaidContributionIsLateFromTheDayAfterItsDueDate() {
        Contribution due = given("COP", null, "10", "5", ContributionSource.LOCAL);

        assertThat(due.late(LocalDate.of(2026, 5, 20))).isFalse();
        assertThat(due.late(LocalDate.of(2026, 5, 21))).isTrue();
        assertThat(given("COP", null, "10", "10", ContributionSource.LOCAL).late(TODAY))
                .isFalse();
        assertThat(Funding.of(null, List.of(due), null, TODAY).late()).containsExactly(due);
        assertThat(Funding.of(null, List.of(due), null, TODAY).coverage()).isNull();
    }

    @Test
    void theUnpaidPledgeOfAnEndedProjectIsNeitherPromisedNorLate() {
        Contribution gone = given("COP", UUID.randomUUID(), "500", "120", ContributionSource.LOCAL, true);

        Funding funding = Funding.of(null, List.of(gone), null, TODAY);

        assertThat(funding.late()).isEmpty();
        assertThat(funding.sources())
                .singleElement()
                .satisfies(it -> assertThat(it.sum().promised()).isEqualByComparingTo("120"));
    }

    /** The budget is 1,000. The pledge of 300 is due in 2026, and 100 of it were paid in December 2025, when 40 were spent. */
    @ParameterizedTest
    @CsvSource({"2025, 900, 90", "2026, 740, 74", "2027, 800, 80"})
    void stillToFinanceCountsTheOpeningCashAndAnEarlyPaymentOnce(int year, int amount, int percent) {
        Contribution pledge = given("COP", null, "300", "100", ContributionSource.LOCAL);
        Contribution ofProject = given("COP", UUID.randomUUID(), "500", "0", ContributionSource.LOCAL);
        List<MovementSum> movements = List.of(
                moved(pledge, Movement.Kind.RECEIVED, 2025, 100),
                moved(pledge, Movement.Kind.SPENT, 2025, 40),
                moved(pledge, Movement.Kind.SPENT, 2026, 25));

        YearGap gap = YearGap.of(
                year,
                new ResourcePlan(new BigDecimal(1000), "COP", BigDecimal.ONE),
                List.of(pledge, ofProject),
                movements,
                TODAY);

        assertThat(gap.amount()).isEqualByComparingTo(BigDecimal.valueOf(amount));
        assertThat(gap.percent()).isEqualTo(percent);
    }

    private static MovementSum moved(Contribution of, Movement.Kind kind, int year, int amount) {
        return new MovementSum(
                of.initiative(),
                of.id(),
                null,
                kind,
                year,
                "COP",
                null,
                true,
                false,
                false,
                BigDecimal.valueOf(amount),
                1);
    }

    @Test
    void aHugePledgeDoesNotOverflowThePercentage() {
        FundingCoverage fundingCoverage = FundingCoverage.of(
                PLAN, List.of(given("COP", null, "1000000000000000", "0", ContributionSource.LOCAL)));

        assertThat(fundingCoverage.promisedPercent()).isEqualTo(Integer.MAX_VALUE);
    }

    private static Contribution given(
            String currency, UUID project, String amount, String received, ContributionSource source) {
        return given(currency, project, amount, received, source, false);
    }

    private static Contribution given(
            String currency, UUID project, String amount, String received, ContributionSource source, boolean ended) {
        BigDecimal promised = new BigDecimal(amount);
        BigDecimal here = new BigDecimal(received);
        return new Contribution(
                UUID.randomUUID(),
                UUID.randomUUID(),
                project,
                UUID.randomUUID(),
                "Alcaldía",
                null,
                source,
                null,
                null,
                promised,
                currency,
                false,
                LocalDate.of(2026, 5, 20),
                null,
                null,
                null,
                null,
                TODAY,
                "Salarios",
                List.of(),
                here,
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                BigDecimal.ZERO,
                here.compareTo(promised) >= 0 ? ContributionStatus.RECEIVED : ContributionStatus.PROMISED,
                false,
                false,
                ended,
                "record-contribution",
                Instant.EPOCH,
                null,
                null,
                null);
    }
}
