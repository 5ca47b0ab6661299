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

    InvitePerson(PersonInvitations invitations, People people) {
        this.invitations = invitations;
        this.people = people;
    }

    @Override
    public Permission permission(None none) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public PersonInvitations.IssuedInvitation execute(None none, InvitedPerson input, InputCheck check) {
        return invitations.invite(new PersonInvitations.NewInvitation(
                Objects.requireNonNullElse(input.displayName, ""),
                Objects.requireNonNullElse(input.email, ""),
                Objects.requireNonNullElse(input.roles, Set.of()),
                input.seat,
                input.language));
    }
}
