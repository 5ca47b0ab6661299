package org.hito.creation.direction;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.LocksInitiative;
import org.hito.command.None;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Team;
import org.hito.initiative.TeamRole;
import org.hito.initiative.team.TeamMembership;
import org.hito.platform.Permission;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.springframework.http.HttpStatus;

/** Removes a professional or a secretary from the team, and hands their open work to a colleague. */
@CommandRoute(
        name = "remove-team-member",
        summary =
                "Remove a professional or a secretary from the team. Their open work goes to the successor, or else to the director",
        page = "/initiatives/{id}/team/{username}/remove",
        api = "DELETE /api/initiatives/{id}/team/{username}",
        query = {"role", "successor"},
        status = HttpStatus.NO_CONTENT,
        notice = "team.removed",
        errors = CommandRoute.Errors.ALL)
@Irreversible("confirm.remove-team-member")
@LocksInitiative
public class RemoveTeamMember
        implements ButtonCommand<RemoveTeamMember.Removal, None>, SubjectLoader<RemoveTeamMember.Removal> {

    /**
     * @param role empty for both of the person's roles
     * @param successor a username, or empty for the director
     */
    public record Removal(DirectedInitiative subject, String username, String role, String successor) {}

    private final DirectorChangeAccess directorChangeAccess;
    private final Team team;
    private final TeamMembership membership;
    private final People people;

    RemoveTeamMember(DirectorChangeAccess directorChangeAccess, Team team, TeamMembership membership, People people) {
        this.directorChangeAccess = directorChangeAccess;
        this.team = team;
        this.membership = membership;
        this.people = people;
    }

    @Override
    public Removal find(Target target) {
        return new Removal(
                directorChangeAccess.find(target),
                target.text("username"),
                Objects.requireNonNullElse(target.parameter("role"), ""),
                Objects.requireNonNullElse(target.parameter("successor"), ""));
    }

    @Override
    public String title(Removal removal) {
        return removal.username() + " · " + removal.subject().initiative().name();
    }

    @Override
    public String page(Removal removal) {
        return directorChangeAccess.page(removal.subject());
    }

    @Override
    public Permission permission(Removal removal) {
        return directorChangeAccess.permissionToChangeTeam(removal.subject().initiative());
    }

    @Override
    public None execute(Removal removal) {
        UUID initiative = removal.subject().initiative().id();
        List<Team.Member> members = team.of(List.of(initiative));
        UUID person =
                member(members, removal.username()).orElseThrow(() -> new NotFound("problem.team-member-not-found"));
        List<TeamRole> held = members.stream()
                .filter(it -> it.person().equals(person))
                .map(Team.Member::role)
                .filter(TeamRole.STAFF::contains)
                .toList();
        if (held.isEmpty()) {
            throw new StateConflict("problem.team-remove-director");
        }
        List<TeamRole> ending = held.stream()
                .filter(it -> removal.role().isEmpty() || it.name().equals(removal.role()))
                .toList();
        if (ending.isEmpty()) {
            throw new NotFound("problem.team-member-not-found");
        }
        UUID successor = removal.successor().isEmpty()
                ? null
                : member(members, removal.successor())
                        .filter(it -> !it.equals(person))
                        .orElseThrow(() -> new BadInput("problem.team-successor"));
        ending.forEach(role -> membership.leave(initiative, person, role, successor));
        return None.NONE;
    }

    private Optional<UUID> member(List<Team.Member> members, String username) {
        return people.findByUsername(username)
                .map(PersonView::id)
                .filter(id -> members.stream().anyMatch(it -> it.person().equals(id)));
    }
}
