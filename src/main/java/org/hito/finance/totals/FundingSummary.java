package org.hito.finance.totals;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.organisation.register.NormalisedNumbers;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's financial totals and its overdue or rescheduled pledges, as shown on all pages, in reports and in the
 * REST API.
 *
 * @param totals one entry per currency, starting with the currency of the resource plan
 * @param overdue pledges past their due date, oldest first, including pledges to projects
 * @param rescheduled outstanding pledges whose due date has been moved
 * @param gap that of the current year; null without a budget for it
 */
public record FundingSummary(
        List<CurrencyTotals> totals,
        List<Contribution> overdue,
        List<Contribution> rescheduled,
        @Nullable YearGap gap) {

    static FundingSummary of(
            @Nullable ResourcePlan plan, List<Contribution> all, @Nullable YearGap gap, LocalDate today) {
        List<Contribution> overdue = all.stream()
                .filter(it -> it.late(today))
                .sorted(Comparator.comparing(it -> Objects.requireNonNull(it.due())))
                .toList();
        List<CurrencyTotals> totals = Stream.concat(
                        Stream.ofNullable(plan).map(ResourcePlan::currency),
                        all.stream().map(Contribution::currency).sorted())
                .distinct()
                .map(currency -> new CurrencyTotals(
                        currency,
                        plan != null && plan.currency().equals(currency) ? FundingCoverage.of(plan, all) : null,
                        ContributionSum.of(operating(all, currency)),
                        NormalisedNumbers.number(operating(overdue, currency).stream()
                                .map(Contribution::outstanding)
                                .reduce(BigDecimal.ZERO, BigDecimal::add)),
                        ContributionSum.of(forProjects(all, currency))))
                .toList();
        List<Contribution> rescheduled = all.stream()
                .filter(it -> it.firstDue() != null && it.outstanding().signum() > 0)
                .toList();
        return new FundingSummary(totals, overdue, rescheduled, gap);
    }

    static List<Contribution> operating(Collection<Contribution> all, String currency) {
        return all.stream()
                .filter(it -> it.project() == null && it.currency().equals(currency))
                .toList();
    }

    private static List<Contribution> forProjects(Collection<Contribution> all, String currency) {
        return all.stream()
                .filter(it -> it.project() != null && it.currency().equals(currency))
                .toList();
    }
}
