package org.hito.finance.totals;

import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionSource;
import org.hito.finance.contribution.ResourcePlan;
import org.jspecify.annotations.Nullable;

/**
 * What an initiative has to run and last.
 *
 * @param plan null until phase III has told what is needed
 * @param coverage null where nothing is known to be needed
 * @param sources by currency and source, those that give something
 * @param operatingSources the same without project funds
 * @param contributions those that were not withdrawn, including those to projects
 * @param late of these, the longest overdue first
 */
public record Funding(
        @Nullable ResourcePlan plan,
        @Nullable Coverage coverage,
        List<BySource> sources,
        List<BySource> operatingSources,
        List<Contribution> contributions,
        List<Contribution> late,
        List<CurrencyTotals> totals) {

    public record BySource(ContributionSource source, String currency, Sum sum) {}

    /** @param ended contributions whose project or initiative has ended: what of them is not here is promised no more */
    static Funding of(@Nullable ResourcePlan plan, List<Contribution> contributions, Set<UUID> ended, LocalDate today) {
        FundingSummary summary = FundingSummary.of(plan, contributions, ended, today);
        return new Funding(
                plan,
                plan == null ? null : Coverage.of(plan, contributions),
                bySource(contributions, ended),
                bySource(
                        contributions.stream()
                                .filter(it -> it.project() == null)
                                .toList(),
                        Set.of()),
                contributions,
                summary.overdue(),
                summary.totals());
    }

    /** The same totals without any single contribution. */
    Funding totalsOnly() {
        return new Funding(plan, coverage, sources, operatingSources, List.of(), List.of(), totals);
    }

    private static List<BySource> bySource(List<Contribution> contributions, Set<UUID> ended) {
        return contributions.stream()
                .map(Contribution::currency)
                .distinct()
                .sorted()
                .flatMap(it -> bySource(it, contributions, ended))
                .toList();
    }

    private static Stream<BySource> bySource(String currency, List<Contribution> contributions, Set<UUID> ended) {
        return Arrays.stream(ContributionSource.values())
                .map(source -> new BySource(
                        source,
                        currency,
                        Sum.of(
                                contributions.stream()
                                        .filter(it -> it.source() == source
                                                && it.currency().equals(currency))
                                        .toList(),
                                ended)))
                .filter(it -> it.sum().promised().signum() > 0);
    }
}
