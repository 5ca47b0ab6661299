package org.hito.finance.totals;

import java.util.List;
import java.util.UUID;
import org.hito.finance.contribution.Contribution;
import org.hito.finance.contribution.Contributions;
import org.hito.finance.contribution.ProjectsFunded;
import org.hito.finance.contribution.ResourcePlans;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CommunityCalendar;
import org.springframework.stereotype.Component;

/** The funding of an initiative. Everybody who sees it gets the totals, and its team and auditors the single contributions. */
@Component
public class FundingOfInitiative {

    private final Contributions contributions;
    private final ResourcePlans plans;
    private final ProjectsFunded projects;
    private final CommunityCalendar calendar;
    private final TeamAccess team;
    private final Initiatives initiatives;

    FundingOfInitiative(
            Contributions contributions,
            ResourcePlans plans,
            ProjectsFunded projects,
            CommunityCalendar calendar,
            TeamAccess team,
            Initiatives initiatives) {
        this.contributions = contributions;
        this.plans = plans;
        this.projects = projects;
        this.calendar = calendar;
        this.team = team;
        this.initiatives = initiatives;
    }

    public Funding of(UUID initiative) {
        List<Contribution> all = contributions.of(initiative);
        Funding funding = Funding.of(plans.of(initiative).orElse(null), all, projects.ended(all), calendar.today());
        return team.readsConfidential(initiatives.get(initiative)) ? funding : funding.totalsOnly();
    }
}
