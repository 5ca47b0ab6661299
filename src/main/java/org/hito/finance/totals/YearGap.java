package org.hito.finance.totals;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * The funding gap: the part of a calendar year's operating budget that neither cash nor pledges cover. Unlike {@link FundingCoverage#missing}, it counts the opening cash, and a pledge that was paid in advance only once.
 *
 * @param percent of the budget, rounded up
 */
public record YearGap(int year, BigDecimal amount, String currency, int percent) {

    static YearGap of(
            int year, ResourcePlan budget, List<Contribution> pledges, List<MovementSum> movements, LocalDate today) {
        boolean begun = year <= today.getYear();
        Stream<BigDecimal> cash = movements.stream()
                .filter(it -> it.cash() && !it.ofProject() && it.currency().equals(budget.currency()))
                .filter(it -> it.year() < year ? begun : it.year() == year && it.receipt())
                .map(MovementSum::change);
        Stream<BigDecimal> expected =
                FundingSummary.operating(pledges, budget.currency()).stream().map(it -> expected(it, year));
        BigDecimal amount = Stream.concat(cash, expected)
                .reduce(budget.needed(), BigDecimal::subtract)
                .max(BigDecimal.ZERO);
        int percent = amount.signum() == 0
                ? 0
                : amount.min(budget.needed())
                        .movePointRight(2)
                        .divide(budget.needed().max(BigDecimal.ONE), 0, RoundingMode.UP)
                        .intValue();
        return new YearGap(year, NormalisedNumbers.number(amount), budget.currency(), percent);
    }

    /** Zero without a budget for the year in that currency. */
    public static BigDecimal amountIn(@Nullable YearGap gap, String currency) {
        return gap != null && gap.currency.equals(currency) ? gap.amount : BigDecimal.ZERO;
    }

    /** Goods count in the year of their pledge, whenever they arrive. */
    private static BigDecimal expected(Contribution pledge, int year) {
        int due = pledge.expectedOn().getYear();
        if (pledge.cash()) {
            return due <= year ? pledge.outstanding() : BigDecimal.ZERO;
        }
        return due == year ? pledge.pledged() : BigDecimal.ZERO;
    }
}
