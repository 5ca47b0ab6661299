package org.hito.finance.totals;

import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.ContributionBalances;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.finance.contribution.ResourcePlans;
import org.hito.platform.RequestCache;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/** Loads the pledges and resource plans of several initiatives at once. The caller checks who may read it. */
@Component
public class FundingSummaries {

    private final Contributions contributions;
    private final ResourcePlans plans;
    private final ContributionBalances balances;
    private final CommunityCalendar calendar;

    FundingSummaries(
            Contributions contributions,
            ResourcePlans plans,
            ContributionBalances balances,
            CommunityCalendar calendar) {
        this.contributions = contributions;
        this.plans = plans;
        this.balances = balances;
        this.calendar = calendar;
    }

    /** One total for each currency, for readers outside the chamber. */
    public List<PledgedTotal> pledged(UUID initiative) {
        return contributions(List.of(initiative), calendar.today()).getOrDefault(initiative, List.of()).stream()
                .filter(it -> it.pledged().signum() > 0)
                .collect(groupingBy(Contribution::currency, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(PledgedTotal::of)
                .toList();
    }

    Map<UUID, ResourcePlan> plans(Collection<UUID> initiatives, LocalDate day) {
        Map<UUID, ResourcePlan> all =
                new HashMap<>(RequestCache.read(new Plans(Set.copyOf(initiatives)), () -> plans.ofAll(initiatives)));
        all.values().removeIf(it -> it.beginsAfter(day.getYear()));
        return all;
    }

    Map<UUID, List<Contribution>> contributions(Collection<UUID> initiatives, LocalDate day) {
        boolean past = day.isBefore(calendar.today());
        return RequestCache.read(
                new Pledges(Set.copyOf(initiatives), day),
                () -> (past ? contributions.until(initiatives, day) : contributions.ofAll(initiatives))
                        .stream().collect(groupingBy(Contribution::initiative)));
    }

    /** The cash that left at the closures of these pledges' initiatives, by initiative. */
    Map<UUID, List<MovementSum>> settlements(Collection<List<Contribution>> pledges) {
        List<Contribution> settled = pledges.stream()
                .flatMap(List::stream)
                .filter(it -> it.settledOn() != null)
                .toList();
        ContributionBalances.Sheet sheet = balances.of(settled);
        return settled.stream()
                .map(it -> MovementSum.settlement(
                        it, Objects.requireNonNull(it.settledOn()), sheet.of(it).settled()))
                .collect(groupingBy(MovementSum::initiative));
    }

    private record Plans(Set<UUID> initiatives) {}

    private record Pledges(Set<UUID> initiatives, LocalDate day) {}
}
