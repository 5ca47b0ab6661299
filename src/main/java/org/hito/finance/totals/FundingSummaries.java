package org.hito.finance.totals;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.finance.contribution.ResourcePlans;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.RequestCache;
import org.springframework.stereotype.Component;

/** Sums the money of several initiatives at once. The caller checks who may read it. */
@Component
public class FundingSummaries {

    private final Contributions contributions;
    private final ResourcePlans plans;
    private final CommunityCalendar calendar;

    FundingSummaries(Contributions contributions, ResourcePlans plans, CommunityCalendar calendar) {
        this.contributions = contributions;
        this.plans = plans;
        this.calendar = calendar;
    }

    public Map<UUID, FundingSummary> of(Collection<UUID> initiatives) {
        Map<UUID, ResourcePlan> planOf = plans(initiatives);
        Map<UUID, List<Contribution>> contributionsOf = contributions(initiatives);
        return initiatives.stream()
                .collect(toMap(
                        it -> it,
                        it -> FundingSummary.of(
                                planOf.get(it), contributionsOf.getOrDefault(it, List.of()), calendar.today())));
    }

    Map<UUID, ResourcePlan> plans(Collection<UUID> initiatives) {
        return RequestCache.read(new Plans(Set.copyOf(initiatives)), () -> plans.ofAll(initiatives));
    }

    Map<UUID, List<Contribution>> contributions(Collection<UUID> initiatives) {
        return RequestCache.read(new Pledges(Set.copyOf(initiatives)), () -> contributions.ofAll(initiatives).stream()
                .collect(groupingBy(Contribution::initiative)));
    }

    private record Plans(Set<UUID> initiatives) {}

    private record Pledges(Set<UUID> initiatives) {}
}
