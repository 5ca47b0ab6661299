package org.hito.organisation.contact;

import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Closes a contact's account. The consent stays. */
@CommandRoute(
        name = "end-contact-access",
        summary = "Close a contact's account; the consent stays",
        page = "/contacts/{id}/invitation/end",
        api = "DELETE /api/contacts/{id}/invitation",
        operation = "contact_end",
        notice = "actor.contact.access-ended")
@Irreversible("confirm.end-access")
class EndContactAccess implements ButtonCommand<Contact, Contact> {

    private final InviteContact invite;
    private final ContactAccounts accounts;

    EndContactAccess(InviteContact invite, ContactAccounts accounts) {
        this.invite = invite;
        this.accounts = accounts;
    }

    @Override
    public Permission permission(Contact contact) {
        return invite.permission(contact)
                .unless(contact.account() == null, () -> new StateConflict("problem.contact-without-account"));
    }

    @Override
    public Contact execute(Contact contact) {
        accounts.end(contact);
        return contact;
    }
}
