package org.hito.creation.direction;

import java.util.Comparator;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.identity.Role;
import org.hito.identity.account.PeopleRegister;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.initiative.team.TeamMembership;
import org.hito.platform.ListenerOrder;
import org.hito.platform.problem.PlausibilityWarnings;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Ends the team memberships that depended on a role or an account that a person has lost. */
@Component
@Transactional(propagation = Propagation.MANDATORY)
class EndMemberships {

    private final Team team;
    private final TeamMembership membership;
    private final Initiatives initiatives;
    private final HandOverInitiative handOverInitiative;
    private final PlausibilityWarnings warnings;

    EndMemberships(
            Team team,
            TeamMembership membership,
            Initiatives initiatives,
            HandOverInitiative handOverInitiative,
            PlausibilityWarnings warnings) {
        this.team = team;
        this.membership = membership;
        this.initiatives = initiatives;
        this.handOverInitiative = handOverInitiative;
        this.warnings = warnings;
    }

    @EventListener
    @Order(ListenerOrder.LEAVE_TEAMS)
    public void on(PeopleRegister.AccessClosed closed) {
        end(closed.person(), role -> true);
    }

    /** An auditor belongs to no team. */
    @EventListener
    public void on(PeopleRegister.RolesChanged changed) {
        end(
                changed.person(),
                role -> changed.after().contains(Role.AUDITOR)
                        || changed.before().contains(role) && !changed.after().contains(role));
    }

    private void end(UUID person, Predicate<Role> lost) {
        team.membershipsOf(person).stream()
                .filter(it -> it.role().accountRole().filter(lost).isPresent())
                .sorted(Comparator.comparing(Team.Member::initiative).thenComparing(Team.Member::role))
                .forEach(this::end);
    }

    private void end(Team.Member member) {
        Initiative initiative = initiatives.get(member.initiative());
        if (member.role() == TeamRole.DIRECTOR && initiative.status() != InitiativeStatus.CLOSED) {
            warnings.raise("DIRECTOR_LEAVES", initiative.name(), initiative.reference());
        }
        if (member.role() == TeamRole.DIRECTOR && member.person().equals(initiative.standIn())) {
            handOverInitiative.returnToDirector(initiative, null);
        } else {
            membership.leave(member.initiative(), member.person(), member.role(), null);
        }
    }
}
