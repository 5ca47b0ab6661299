package org.hito.creation.direction;

import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.media.Schema.RequiredMode;
import java.util.Objects;
import java.util.Optional;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.form.FieldError;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamRole;
import org.hito.initiative.team.TeamMembership;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Adds a professional or a secretary to the team of an initiative. */
@CommandRoute(
        name = "add-team-member",
        summary = "Add a professional or a secretary to the team; for the director and administrators",
        page = "/initiatives/{id}/team",
        status = HttpStatus.CREATED,
        notice = "team.added",
        errors = CommandRoute.Errors.ALL)
public class AddTeamMember
        implements InputCommand<DirectedInitiative, AddTeamMember.NewTeamMember, TeamRoster.TeamMember> {

    /** @param person the username of an account that has that role */
    public record NewTeamMember(
            @Schema(requiredMode = RequiredMode.REQUIRED) @Nullable
            String person,

            @Schema(
                    requiredMode = RequiredMode.REQUIRED,
                    allowableValues = {"PROFESSIONAL", "SECRETARY"})
            @Nullable
            String role) {}

    private final DirectorChangeAccess directorChangeAccess;
    private final TeamRoster roster;
    private final TeamMembership membership;
    private final People people;

    AddTeamMember(
            DirectorChangeAccess directorChangeAccess, TeamRoster roster, TeamMembership membership, People people) {
        this.directorChangeAccess = directorChangeAccess;
        this.roster = roster;
        this.membership = membership;
        this.people = people;
    }

    @Override
    public Permission permission(DirectedInitiative subject) {
        return directorChangeAccess
                .permissionToChangeTeam(subject.initiative())
                .unless(!subject.initiative().status().open(), () -> new StateConflict("problem.initiative-is.CLOSED"));
    }

    @Override
    public TeamRoster.TeamMember execute(DirectedInitiative subject, NewTeamMember input, InputCheck check) {
        Initiative initiative = subject.initiative();
        String username = Objects.requireNonNullElse(input.person(), "").strip();
        Optional<PersonView> found = people.findByUsername(username);
        if (found.isEmpty()) {
            check.add(FieldError.of("person", username.isEmpty() ? "required" : "option"));
        }
        TeamRole role = check.choice("role", input.role(), TeamRole.STAFF.toArray(TeamRole[]::new));
        check.validate();
        PersonView person = found.orElseThrow();
        roster.mayJoin(initiative, person, role).require();
        membership.join(initiative.id(), person.id(), role);
        return TeamRoster.member(person, role);
    }
}
