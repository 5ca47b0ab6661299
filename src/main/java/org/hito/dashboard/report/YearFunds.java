package org.hito.dashboard.report;

import java.util.List;
import org.hito.dashboard.status.Health.Money;
import org.hito.finance.totals.BudgetLineTotal;
import org.hito.finance.totals.FundingPeriod;
import org.hito.finance.totals.PeriodCash;

/**
 * The money of one initiative in the report's calendar year.
 *
 * @param money one entry per currency
 */
public record YearFunds(List<Money> money, List<BudgetLineTotal> budgetLines, List<PeriodCash> cash) {

    static YearFunds of(FundingPeriod period) {
        return new YearFunds(Money.of(period.totals(), period.gap()), period.budgetLines(), period.cash());
    }
}
