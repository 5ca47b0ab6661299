package org.hito.finance.totals;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's financial totals in one currency. Operating funds and project funds are summed separately, and only
 * operating funds count towards the budget needed.
 *
 * @param coverage null if there is no resource plan in this currency
 * @param overdue the outstanding part of the operating pledges whose due date has passed
 */
public record CurrencyTotals(
        String currency,
        @Nullable FundingCoverage coverage,
        ContributionSum operating,
        BigDecimal overdue,
        ContributionSum projects) {

    /** Null if nothing is known to be needed in this currency. */
    public @Nullable BigDecimal needed() {
        return coverage == null ? null : coverage.needed();
    }

    /** The part of the need that nobody has pledged. */
    public BigDecimal missing() {
        return coverage == null ? BigDecimal.ZERO : coverage.missing();
    }
}
