package org.hito.finance.totals;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.stereotype.Component;

/**
 * Loads an initiative's funding for the current user. Everyone who may see the initiative gets the totals; only its
 * team and auditors also get the individual contributions.
 */
@Component
public class FundingOfInitiative {

    private final FundingSummaries summaries;
    private final CommunityCalendar calendar;
    private final TeamAccess team;
    private final Initiatives initiatives;
    private final FundingPeriods periods;
    private final Contributions contributions;

    FundingOfInitiative(
            FundingSummaries summaries,
            CommunityCalendar calendar,
            TeamAccess team,
            Initiatives initiatives,
            FundingPeriods periods,
            Contributions contributions) {
        this.summaries = summaries;
        this.calendar = calendar;
        this.team = team;
        this.initiatives = initiatives;
        this.periods = periods;
        this.contributions = contributions;
    }

    /** Its open and refused applications. Like single pledges, they are for the team and auditors. */
    public List<Contribution> applications(Initiative initiative) {
        return team.readsConfidential(initiative) ? contributions.applications(initiative.id()) : List.of();
    }

    public Funding of(UUID initiative) {
        List<Contribution> all =
                summaries.contributions(List.of(initiative), calendar.today()).getOrDefault(initiative, List.of());
        Funding funding = Funding.of(
                summaries.plans(List.of(initiative), calendar.today()).get(initiative),
                all,
                periods.gaps(List.of(initiative), calendar.today(), Map.of()).get(initiative),
                calendar.today());
        return team.readsConfidential(initiatives.get(initiative)) ? funding : funding.totalsOnly();
    }
}
