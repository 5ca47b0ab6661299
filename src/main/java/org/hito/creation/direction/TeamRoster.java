package org.hito.creation.direction;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.initiative.team.TeamGaps;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.springframework.stereotype.Component;

/** The team of an initiative as the API and the page list it, and the people who can join it. */
@Component
public class TeamRoster {

    /**
     * @param person the username
     * @param active false if the account is disabled or no longer has the role
     */
    public record TeamMember(String person, String name, TeamRole role, boolean active) {

        public boolean removable() {
            return TeamRole.STAFF.contains(role);
        }
    }

    private final Team team;
    private final People people;
    private final DirectorChangeAccess directorChangeAccess;
    private final InitiativeAccess access;

    TeamRoster(Team team, People people, DirectorChangeAccess directorChangeAccess, InitiativeAccess access) {
        this.team = team;
        this.people = people;
        this.directorChangeAccess = directorChangeAccess;
        this.access = access;
    }

    /** By role, then by name. */
    public List<TeamMember> of(Initiative initiative) {
        List<Team.Member> members = team.of(initiative.id());
        Map<UUID, PersonView> accounts =
                people.all(members.stream().map(Team.Member::person).collect(Collectors.toSet()));
        return members.stream()
                .flatMap(it -> Stream.ofNullable(accounts.get(it.person())).map(account -> member(account, it.role())))
                .sorted(Comparator.comparing(TeamMember::role)
                        .thenComparing(TeamMember::name)
                        .thenComparing(TeamMember::person))
                .toList();
    }

    static TeamMember member(PersonView account, TeamRole role) {
        return new TeamMember(account.username(), account.displayName(), role, TeamGaps.isActive(account, role));
    }

    /** The people who have the role and do not yet hold it in this team. {@link #mayJoin} may still reject one. */
    public Map<TeamRole, List<PersonView>> candidates(Initiative initiative) {
        List<Team.Member> members = team.of(initiative.id());
        Map<TeamRole, List<PersonView>> candidates = new EnumMap<>(TeamRole.class);
        for (TeamRole role : TeamRole.STAFF) {
            candidates.put(
                    role,
                    people.withRole(role.accountRole().orElseThrow()).stream()
                            .filter(it -> !members.contains(new Team.Member(initiative.id(), it.id(), role)))
                            .toList());
        }
        return candidates;
    }

    Permission mayJoin(Initiative initiative, PersonView person, TeamRole role) {
        UUID advisers = initiative.advisoryBody();
        String name = person.displayName();
        return Permission.granted()
                .unless(
                        person.id().equals(people.current().id()) && !directorChangeAccess.leads(initiative),
                        () -> new NotAllowed("problem.team-self"))
                .unless(person.has(Role.AUDITOR), () -> new StateConflict("problem.team-auditor", name))
                .unless(
                        advisers != null && access.bodiesOf(person.id()).contains(advisers),
                        () -> new StateConflict("problem.team-adviser", name))
                .unless(!person.enabled(), () -> new StateConflict("problem.team-disabled", name))
                .unless(!TeamGaps.isActive(person, role), () -> new StateConflict("problem.team-role." + role, name))
                .unless(
                        team.holds(initiative.id(), person.id(), role),
                        () -> StateConflict.harmless("problem.team-member-already", name));
    }
}
