package org.hito.organisation.funding;

import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.initiative.TeamAccess;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Takes a promise that will not come from the lists, with reasons; what has come in stays. */
@Component
public class WithdrawContribution {

    private final ContributionTable table;
    private final ContributionList list;
    private final Contributions contributions;
    private final ProjectsFunded projects;
    private final TeamAccess access;
    private final ContributionTrail trail;
    private final Clock clock;

    WithdrawContribution(
            ContributionTable table,
            ContributionList list,
            Contributions contributions,
            ProjectsFunded projects,
            TeamAccess access,
            ContributionTrail trail,
            Clock clock) {
        this.table = table;
        this.list = list;
        this.contributions = contributions;
        this.projects = projects;
        this.access = access;
        this.trail = trail;
        this.clock = clock;
    }

    /** @param team leave of the team to record anything in the initiative */
    public Permission permission(Contribution contribution, Permission team) {
        Permission permission = contribution
                .standing(team)
                .unless(contribution.received().signum() > 0, () -> new StateMoved("problem.contribution-received"));
        return permission.isGranted() ? projects.spares(contribution) : permission;
    }

    @Transactional
    public Contribution execute(UUID id, String grounds) {
        Contribution seen = list.seen(id);
        projects.lock(seen.project());
        Contribution contribution = table.locked(id).orElseThrow();
        permission(contribution, access.permission(seen.initiative())).require();
        Instant now = clock.instant();
        table.withdraw(id, now);
        trail.withdrawn(contribution, grounds, now);
        return contributions.get(id);
    }
}
