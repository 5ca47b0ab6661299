package org.hito.identity.invitation;

import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.command.None;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.platform.Permission;
import org.hito.platform.problem.PlausibilityWarnings;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Invites one person. The response contains the secret link only if it is not sent by mail. */
@CommandRoute(
        name = "invite-person",
        summary = "Invite a person",
        page = "/invitations",
        operation = "invitation_invite",
        status = HttpStatus.CREATED,
        customPage = true)
public class InvitePerson
        implements InputCommand<None, InvitePerson.InvitedPerson, PersonInvitations.IssuedInvitation> {

    /**
     * @param seat a vacant seat for the person
     * @param language of the mail: es or en
     */
    public record InvitedPerson(
            @Nullable String displayName,
            @Nullable String email,
            @Nullable Set<Role> roles,
            @Nullable UUID seat,
            @Nullable String language) {}

    private final PersonInvitations invitations;
    private final People people;
    private final SameNameFinder sameNameFinder;
    private final PlausibilityWarnings warnings;

    InvitePerson(
            PersonInvitations invitations,
            People people,
            SameNameFinder sameNameFinder,
            PlausibilityWarnings warnings) {
        this.invitations = invitations;
        this.people = people;
        this.sameNameFinder = sameNameFinder;
        this.warnings = warnings;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public PersonInvitations.IssuedInvitation execute(None none, InvitedPerson input, InputCheck check) {
        String name = Objects.requireNonNullElse(input.displayName, "");
        String email = Objects.requireNonNullElse(input.email, "");
        if (email.isBlank()) {
            sameNameFinder
                    .of(name)
                    .ifPresent(it -> warnings.raise("PERSON_WITH_SAME_NAME", it.displayName(), it.username()));
        }
        return invitations.invite(new PersonInvitations.NewInvitation(
                name, email, Objects.requireNonNullElse(input.roles, Set.of()), input.seat, input.language));
    }
}
