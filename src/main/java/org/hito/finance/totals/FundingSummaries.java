package org.hito.finance.totals;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.ResourcePlan;
import org.hito.finance.contribution.ResourcePlans;
import org.hito.initiative.Initiative;
import org.hito.platform.CommunityCalendar;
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

    /** @param runningProjects the projects of these initiatives that have not ended */
    public Map<UUID, FundingSummary> of(Collection<Initiative> initiatives, Set<UUID> runningProjects) {
        List<UUID> ids = initiatives.stream().map(Initiative::id).toList();
        Map<UUID, ResourcePlan> planOf = plans.ofAll(ids);
        Map<UUID, List<Contribution>> contributionsOf =
                contributions.ofAll(ids).stream().collect(groupingBy(Contribution::initiative));
        return initiatives.stream().collect(toMap(Initiative::id, initiative -> {
            List<Contribution> all = contributionsOf.getOrDefault(initiative.id(), List.of());
            Set<UUID> ended = all.stream()
                    .filter(it -> !initiative.status().open()
                            || (it.project() != null && !runningProjects.contains(it.project())))
                    .map(Contribution::id)
                    .collect(toSet());
            return FundingSummary.of(planOf.get(initiative.id()), all, ended, calendar.today());
        }));
    }
}
