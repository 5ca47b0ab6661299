package org.hito.finance.totals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's pledged, received and spent totals in one calendar year, or in all years. The yearly totals add up to
 * the overall ones, except for the budget needed.
 *
 * @param year null for all years
 * @param totals one per currency, starting with that of the budget. The projects' {@code spent} includes their shared
 *     expenses
 * @param years those that have a pledge or an entry
 * @param cash of operations and of projects, by currency, without those that are all zero
 * @param planned whether the year's budget comes from its approved annual plan, and not from the estimate in phase III
 * @param gap null for all years, and for a year without a budget
 */
public record FundingPeriod(
        @Nullable Integer year,
        List<CurrencyTotals> totals,
        List<BudgetLineTotal> budgetLines,
        SortedSet<Integer> years,
        boolean planned,
        List<PeriodCash> cash,
        @Nullable YearGap gap) {

    /**
     * @param need for the period
     * @param readsEntries whether the reader may read single expenses
     */
    static FundingPeriod of(
            @Nullable Integer year,
            @Nullable ResourcePlan need,
            boolean planned,
            List<Contribution> pledges,
            List<MovementSum> movements,
            List<MovementSum> settlements,
            LocalDate today,
            BooleanSupplier readsEntries) {
        Map<UUID, List<MovementSum>> receipts = movements.stream()
                .filter(it -> it.receipt() && !it.refund() && !it.additional())
                .collect(Collectors.groupingBy(it -> Objects.requireNonNull(it.contribution())));
        Totals totals = new Totals(year);
        for (Contribution pledge : pledges) {
            PledgeYears.of(pledge, receipts.getOrDefault(pledge.id(), List.of()))
                    .forEach((due, amount) -> totals.add(
                            due,
                            pledge.currency(),
                            pledge.project() != null,
                            new ContributionSum(amount, BigDecimal.ZERO, BigDecimal.ZERO)));
            if (pledge.project() == null && pledge.late(today)) {
                totals.addOverdue(pledge);
            }
        }
        movements.forEach(it -> totals.add(it.year(), it.currency(), it.ofProject(), it.sum()));
        List<CurrencyTotals> all = totals.all(need);
        return new FundingPeriod(
                year,
                all,
                BudgetLineTotal.of(
                        movements.stream()
                                .filter(it -> totals.covers(it.year()))
                                .toList(),
                        readsEntries),
                totals.years,
                planned,
                PeriodCash.of(
                        year,
                        all,
                        pledges.stream().filter(it -> it.late(today)).toList(),
                        Stream.concat(movements.stream(), settlements.stream()).toList()),
                year == null || need == null ? null : YearGap.of(year, need, pledges, movements, today));
    }

    public boolean mayWithhold() {
        return BudgetLineTotal.mayWithhold(budgetLines);
    }

    public Optional<PeriodCash> cashOf(String currency, boolean projects) {
        return cash.stream()
                .filter(it -> it.currency().equals(currency) && it.projects() == projects)
                .findFirst();
    }

    /** Collects the amounts of the period. A currency of any year has totals, so that they do not come and go. */
    private static final class Totals {

        private final @Nullable Integer year;
        private final SortedSet<Integer> years = new TreeSet<>();
        private final SortedSet<String> currencies = new TreeSet<>();
        private final Map<String, ContributionSum> operating = new HashMap<>();
        private final Map<String, ContributionSum> projects = new HashMap<>();
        private final Map<String, BigDecimal> overdue = new HashMap<>();

        Totals(@Nullable Integer year) {
            this.year = year;
        }

        boolean covers(int other) {
            return year == null || year == other;
        }

        void add(int inYear, String currency, boolean ofProject, ContributionSum contributionSum) {
            years.add(inYear);
            currencies.add(currency);
            if (covers(inYear)) {
                (ofProject ? projects : operating).merge(currency, contributionSum, ContributionSum::plus);
            }
        }

        void addOverdue(Contribution pledge) {
            if (covers(pledge.expectedOn().getYear())) {
                overdue.merge(pledge.currency(), pledge.outstanding(), BigDecimal::add);
            }
        }

        List<CurrencyTotals> all(@Nullable ResourcePlan need) {
            return Stream.concat(Stream.ofNullable(need).map(ResourcePlan::currency), currencies.stream())
                    .distinct()
                    .map(currency -> {
                        ContributionSum own = operating.getOrDefault(currency, ContributionSum.ZERO);
                        return new CurrencyTotals(
                                currency,
                                need != null && need.currency().equals(currency) ? FundingCoverage.of(need, own) : null,
                                own,
                                NormalisedNumbers.number(overdue.getOrDefault(currency, BigDecimal.ZERO)),
                                projects.getOrDefault(currency, ContributionSum.ZERO));
                    })
                    .toList();
        }
    }
}
