package org.hito.finance.totals;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ResourcePlan;
import org.jspecify.annotations.Nullable;

/**
 * An initiative's funding: the operating budget that it needs, its contributions, and how much of that budget they
 * cover.
 *
 * @param plan the budget needed; null until it is entered in phase III
 * @param coverage null if there is no plan
 * @param sources the totals by currency and source, for sources that contribute
 * @param operatingSources the same without project funds
 * @param contributions those that were not withdrawn, including those to projects
 * @param late the overdue ones, longest overdue first
 */
public record Funding(
        @Nullable ResourcePlan plan,
        @Nullable FundingCoverage coverage,
        List<BySource> sources,
        List<BySource> operatingSources,
        List<Contribution> contributions,
        List<Contribution> late,
        List<CurrencyTotals> totals) {

    public record BySource(ContributionSource source, String currency, ContributionSum sum) {}

    static Funding of(
            @Nullable ResourcePlan plan, List<Contribution> contributions, @Nullable YearGap gap, LocalDate today) {
        FundingSummary summary = FundingSummary.of(plan, contributions, gap, today);
        return new Funding(
                plan,
                plan == null ? null : FundingCoverage.of(plan, contributions).with(gap),
                bySource(contributions, Funding::expected),
                bySource(
                        contributions.stream()
                                .filter(it -> it.project() == null)
                                .toList(),
                        ContributionSum::of),
                contributions,
                summary.overdue(),
                summary.totals());
    }

    /** The same totals without any single contribution. */
    Funding totalsOnly() {
        return new Funding(plan, coverage, sources, operatingSources, List.of(), List.of(), totals);
    }

    /** Unlike the coverage of a closed initiative, this leaves out what it never received. */
    private static ContributionSum expected(List<Contribution> all) {
        return all.stream()
                .map(it -> new ContributionSum(it.fulfilled().add(it.outstanding()), it.received(), it.spent()))
                .reduce(ContributionSum.ZERO, ContributionSum::plus);
    }

    private static List<BySource> bySource(
            List<Contribution> contributions, Function<List<Contribution>, ContributionSum> sum) {
        return contributions.stream()
                .map(Contribution::currency)
                .distinct()
                .sorted()
                .flatMap(it -> bySource(it, contributions, sum))
                .toList();
    }

    private static Stream<BySource> bySource(
            String currency, List<Contribution> contributions, Function<List<Contribution>, ContributionSum> sum) {
        return Arrays.stream(ContributionSource.values())
                .map(source -> new BySource(
                        source,
                        currency,
                        sum.apply(contributions.stream()
                                .filter(it ->
                                        it.source() == source && it.currency().equals(currency))
                                .toList())))
                .filter(it -> it.sum().promised().signum() > 0);
    }
}
