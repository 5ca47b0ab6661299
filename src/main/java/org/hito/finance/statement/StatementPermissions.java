package org.hito.finance.statement;

import java.util.Collection;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.springframework.stereotype.Component;

/**
 * Decides who may issue and annul funders' financial statements. This is allowed in a closed initiative too, because its
 * funders need a last statement.
 */
@Component
public class StatementPermissions {

    private final Team team;
    private final People people;

    StatementPermissions(Team team, People people) {
        this.team = team;
        this.people = people;
    }

    /** Granted to those who are the director or the professional of every one of these initiatives. */
    public Permission of(Collection<UUID> initiatives) {
        return permission(team.membershipsOf(people.current().id(), initiatives).stream()
                .filter(it -> issues(it.role()))
                .map(Team.Member::initiative)
                .collect(Collectors.toSet())
                .containsAll(initiatives));
    }

    /** Granted to the director and the professional of any initiative. */
    public Permission ofAny() {
        return permission(team.rolesOf(people.current().id()).stream().anyMatch(StatementPermissions::issues));
    }

    /** As for pledges, a service account counts as a professional. */
    private static boolean issues(TeamRole role) {
        return role != TeamRole.SECRETARY;
    }

    private static Permission permission(boolean granted) {
        return Permission.granted().unless(!granted, () -> new NotAllowed("problem.statement-issuers"));
    }
}
