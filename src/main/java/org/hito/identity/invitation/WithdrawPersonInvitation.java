package org.hito.identity.invitation;

import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.None;
import org.hito.identity.IdentityAuditEvents;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.SeatsToFill;
import org.hito.identity.account.PeopleRegister;
import org.hito.identity.account.PersonId;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpStatus;

/**
 * Withdraws the invitation of a new user: disables its link and the account, and vacates any council seat reserved for
 * the person.
 */
@CommandRoute(
        name = "withdraw-person-invitation",
        summary = "Withdraw an invitation",
        page = "/invitations/{id:uuid}/withdraw",
        api = "DELETE /api/invitations/{id:uuid}",
        operation = "invitation_withdraw",
        status = HttpStatus.NO_CONTENT,
        notice = "identity.invitation.withdrawn",
        back = "/invitations")
@Irreversible("confirm.withdraw-invitation")
public class WithdrawPersonInvitation implements ButtonCommand<PersonId, None> {

    private final PersonInvitations invitations;
    private final InvitationTable table;
    private final PeopleRegister register;
    private final ObjectProvider<SeatsToFill> seats;
    private final People people;
    private final AuditLog auditLog;

    WithdrawPersonInvitation(
            PersonInvitations invitations,
            InvitationTable table,
            PeopleRegister register,
            ObjectProvider<SeatsToFill> seats,
            People people,
            AuditLog auditLog) {
        this.invitations = invitations;
        this.table = table;
        this.register = register;
        this.seats = seats;
        this.people = people;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(PersonId id) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public None execute(PersonId id) {
        UUID person = id.value();
        Invitation invitation = invitations.open(person);
        if (invitation.state() == Invitation.State.WITHDRAWN) {
            throw StateConflict.harmless("problem.invitation-withdrawn");
        }
        table.markWithdrawn(person);
        seats.forEach(it -> it.vacate(person));
        auditLog.record(
                PersonInvitations.entry(IdentityAuditEvents.INVITATION_WITHDRAWN, invitation.displayName(), person));
        register.change(person, new PeopleRegister.Change(null, null, null, false, null));
        return None.NONE;
    }
}
