package org.hito.identity.invitation;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.hito.command.CommandRoute;
import org.hito.command.InputCheck;
import org.hito.command.InputCommand;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.account.PersonId;
import org.hito.identity.person.AccountAddresses;
import org.hito.identity.person.AlteredAddresses;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/** Replaces an invitation's link with a new one. This also reopens a withdrawn invitation. */
@CommandRoute(
        name = "renew-person-invitation",
        summary = "Replace an invitation's link",
        page = "/invitations/{id:uuid}/again",
        operation = "invitation_again",
        status = HttpStatus.CREATED,
        customPage = true)
public class RenewPersonInvitation
        implements InputCommand<PersonId, RenewPersonInvitation.RenewalRequest, PersonInvitations.IssuedInvitation> {

    /** @param byHand whether the response contains the link instead of a mail */
    @Schema(name = "AnotherLink")
    public record RenewalRequest(@Nullable Boolean byHand) {}

    private final PersonInvitations invitations;
    private final PeopleRegister register;
    private final People people;
    private final AccountAddresses addresses;
    private final AlteredAddresses altered;

    RenewPersonInvitation(
            PersonInvitations invitations,
            PeopleRegister register,
            People people,
            AccountAddresses addresses,
            AlteredAddresses altered) {
        this.invitations = invitations;
        this.register = register;
        this.people = people;
        this.addresses = addresses;
        this.altered = altered;
    }

    @Override
    public Permission permission(PersonId id) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public PersonInvitations.IssuedInvitation execute(PersonId id, RenewalRequest input, InputCheck check) {
        UUID person = id.value();
        Invitation before = invitations.open(person);
        boolean byHand = Boolean.TRUE.equals(input.byHand) || before.email() == null;
        if (!byHand && invitations.byMail() && altered.isAltered(person)) {
            throw new StateConflict("problem.address-altered");
        }
        if (before.state() == Invitation.State.WITHDRAWN) {
            if (addresses.freedBy(person)) {
                addresses.requireFree(before.email());
            }
            register.change(person, new PeopleRegister.Change(null, null, null, true, null));
        }
        return invitations.send(person, byHand, null);
    }
}
