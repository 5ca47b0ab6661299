package org.hito.finance.totals;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ResourcePlan;
import org.jspecify.annotations.Nullable;

/**
 * How much of an initiative's operating budget is covered by pledges and by receipts. Other currencies do not count, because
 * Hito never converts money. Nor do contributions to projects, which have their own budgets.
 *
 * @param missing the amount not yet pledged
 * @param stillToFinance what the current year's budget lacks after its opening cash, its receipts and what is outstanding; null without a budget for that year
 */
@Schema(name = "Coverage")
public record FundingCoverage(
        BigDecimal needed,
        String currency,
        BigDecimal promised,
        BigDecimal received,
        BigDecimal spent,
        BigDecimal missing,
        int promisedPercent,
        int receivedPercent,
        @Nullable BigDecimal stillToFinance) {

    private static final BigDecimal HUNDRED = new BigDecimal(100);
    private static final BigDecimal MOST = BigDecimal.valueOf(Integer.MAX_VALUE);

    static FundingCoverage of(ResourcePlan plan, Collection<Contribution> contributions) {
        return of(plan, ContributionSum.of(FundingSummary.operating(contributions, plan.currency())));
    }

    static FundingCoverage of(ResourcePlan plan, ContributionSum contributionSum) {
        return new FundingCoverage(
                plan.needed(),
                plan.currency(),
                contributionSum.promised(),
                contributionSum.received(),
                contributionSum.spent(),
                plan.needed().subtract(contributionSum.promised()).max(BigDecimal.ZERO),
                percent(contributionSum.promised(), plan.needed()),
                percent(contributionSum.received(), plan.needed()),
                null);
    }

    FundingCoverage with(@Nullable YearGap gap) {
        return new FundingCoverage(
                needed,
                currency,
                promised,
                received,
                spent,
                missing,
                promisedPercent,
                receivedPercent,
                gap == null ? null : gap.amount());
    }

    /** Rounds down, so that coverage is never overstated. A need of zero is fully covered. */
    private static int percent(BigDecimal part, BigDecimal whole) {
        return whole.signum() == 0
                ? HUNDRED.intValue()
                : part.multiply(HUNDRED)
                        .divide(whole, RoundingMode.DOWN)
                        .min(MOST)
                        .intValue();
    }
}
