package org.hito.dashboard.report;

import java.util.List;
import org.hito.dashboard.status.Health.Money;
import org.hito.finance.totals.BudgetLineTotal;
import org.hito.finance.totals.CurrencyTotals;
import org.hito.finance.totals.FundingPeriod;

/**
 * The money of one initiative in the report's calendar year.
 *
 * @param money one entry per currency
 */
public record YearFunds(List<Money> money, List<BudgetLineTotal> budgetLines) {

    /** A closed initiative needs no more money, so its budget must not add to the gap of every later year. */
    static YearFunds of(FundingPeriod period, boolean open) {
        return new YearFunds(
                period.totals().stream()
                        .map(it -> open
                                ? it
                                : new CurrencyTotals(it.currency(), null, it.operating(), it.overdue(), it.projects()))
                        .map(Money::of)
                        .toList(),
                period.budgetLines());
    }
}
