package org.hito.organisation.contact;

import java.time.Clock;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.AccountDeclined;
import org.hito.organisation.register.Organisations;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Finds the contacts who may be written to for a purpose: those with a valid consent for exactly that purpose. */
@Component
public class ReachableContacts {

    private final ContactTable table;
    private final Organisations organisations;
    private final AuditLog auditLog;
    private final Clock clock;
    private final ContactAccounts accounts;

    ReachableContacts(
            ContactTable table, Organisations organisations, AuditLog auditLog, Clock clock, ContactAccounts accounts) {
        this.table = table;
        this.organisations = organisations;
        this.auditLog = auditLog;
        this.clock = clock;
        this.accounts = accounts;
    }

    /** The contact who consented most recently. */
    public Optional<Contact> of(UUID organisation, ContactPurpose purpose) {
        return table.of(organisation).stream()
                .filter(it -> it.status() == Contact.Status.ACTIVE && it.purpose() == purpose)
                .max(Comparator.comparing(Contact::recordedAt));
    }

    /** Empty if the consent was withdrawn. */
    public Optional<Contact> ifActive(UUID contact) {
        return Optional.of(table.get(contact)).filter(it -> it.status() == Contact.Status.ACTIVE);
    }

    /** Whether the contact's data still exist. They do after a withdrawal, but not after erasure. */
    public boolean known(UUID contact) {
        return table.get(contact).status() != Contact.Status.ERASED;
    }

    /** Declining an account also withdraws the consent to mails. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(AccountDeclined event) {
        table.withAccount(event.person()).ifPresent(it -> withdrawConsent(it.id()));
    }

    /** Withdraws the consent at the contact's own request. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void withdrawConsent(UUID id) {
        Contact contact = table.lock(id);
        if (contact.status() == Contact.Status.ACTIVE) {
            table.withdrawn(id, clock.instant());
            accounts.end(contact);
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, "actor.consent-taken-back")
                    .with("contact", id.toString())
                    .with("organisation", contact.organisation().toString())
                    .with("name", organisations.known(contact.organisation()).name()));
        }
    }
}
