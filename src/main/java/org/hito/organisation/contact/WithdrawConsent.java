package org.hito.organisation.contact;

import java.time.Clock;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/** Records that a contact person has withdrawn their consent. Nobody can see or reach the person afterwards. */
@CommandRoute(
        name = "withdraw-consent",
        summary = "Record that a contact has withdrawn their consent, which hides the person's data",
        page = "/contacts/{id}/withdraw",
        operation = "contact_withdraw",
        notice = "actor.contact.withdrawn")
@Irreversible("confirm.withdraw-consent")
class WithdrawConsent implements ButtonCommand<Contact, Contact> {

    private final ContactTable table;
    private final Contacts contacts;
    private final ContactAccounts accounts;
    private final AuditLog auditLog;
    private final Clock clock;

    WithdrawConsent(ContactTable table, Contacts contacts, ContactAccounts accounts, AuditLog auditLog, Clock clock) {
        this.table = table;
        this.contacts = contacts;
        this.accounts = accounts;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    /** Everybody who sees the contact may record it. */
    @Override
    public Permission permission(Contact contact) {
        return Permission.granted()
                .unless(
                        contact.status() != Contact.Status.ACTIVE,
                        () -> StateConflict.harmless("problem.contact-withdrawn"));
    }

    @Override
    public Contact execute(Contact contact) {
        table.withdrawn(contact.id(), clock.instant());
        accounts.end(contact);
        auditLog.record(contacts.entry(OrganisationAuditEvents.CONSENT_WITHDRAWN, contact));
        return table.get(contact.id());
    }
}
