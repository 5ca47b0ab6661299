package org.hito.dashboard.report;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.dashboard.status.Health.Money;
import org.hito.finance.totals.BudgetLineTotal;
import org.hito.finance.totals.CurrencyTotals;
import org.hito.finance.totals.FundingPeriod;
import org.hito.platform.PlainName;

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

    /** Adds up the budget lines of several initiatives, ignoring case, accents and spacing. The largest comes first. */
    static List<BudgetLineTotal> budgetLines(List<YearFunds> all) {
        Map<List<String>, BudgetLineTotal> lines = new LinkedHashMap<>();
        all.stream()
                .flatMap(it -> it.budgetLines.stream())
                .forEach(it -> lines.merge(
                        List.of(it.currency(), PlainName.of(Objects.toString(it.budgetLine(), ""))),
                        it,
                        YearFunds::add));
        return lines.values().stream()
                .sorted(Comparator.comparing(BudgetLineTotal::currency)
                        .thenComparing(it -> it.operations().add(it.projects()).negate()))
                .toList();
    }

    private static BudgetLineTotal add(BudgetLineTotal a, BudgetLineTotal b) {
        return new BudgetLineTotal(
                a.budgetLine(),
                a.currency(),
                a.operations().add(b.operations()),
                a.projects().add(b.projects()));
    }
}
