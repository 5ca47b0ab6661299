package org.hito.organisation.contact;

import java.time.Clock;
import java.util.Comparator;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.identity.AccountDeclined;
import org.hito.organisation.register.Organisations;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Whom of an organisation one may write to for a purpose: those who agreed to just that, as long as the consent stands. */
@Component
public class ReachableContacts {

    private final ContactTable table;
    private final Organisations organisations;
    private final Trail trail;
    private final Clock clock;
    private final ContactAccounts accounts;

    ReachableContacts(
            ContactTable table, Organisations organisations, Trail trail, Clock clock, ContactAccounts accounts) {
        this.table = table;
        this.organisations = organisations;
        this.trail = trail;
        this.clock = clock;
        this.accounts = accounts;
    }

    /** The one who agreed last. */
    public Optional<Contact> of(UUID organisation, ContactPurpose purpose) {
        return table.of(organisation).stream()
                .filter(it -> it.status() == Contact.Status.ACTIVE && it.purpose() == purpose)
                .max(Comparator.comparing(Contact::recordedAt));
    }

    /** Nobody, once the consent was taken back. */
    public Optional<Contact> still(UUID contact) {
        return Optional.of(table.get(contact)).filter(it -> it.status() == Contact.Status.ACTIVE);
    }

    /** Whether it is still known who that is, also after the consent was taken back; erased, there is nobody. */
    public boolean known(UUID contact) {
        return table.get(contact).status() != Contact.Status.ERASED;
    }

    /** Whoever wants no account wants no more mails either. */
    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(AccountDeclined event) {
        table.withAccount(event.person()).ifPresent(it -> takeBack(it.id()));
    }

    /** The person takes the consent back, without anybody's help. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void takeBack(UUID id) {
        Contact contact = table.lock(id);
        if (contact.status() == Contact.Status.ACTIVE) {
            table.withdrawn(id, clock.instant());
            accounts.end(contact);
            trail.record(TrailEntry.of(AuditStream.SYSTEM, "actor.consent-taken-back")
                    .with("contact", id.toString())
                    .with("organisation", contact.organisation().toString())
                    .with("name", organisations.known(contact.organisation()).name()));
        }
    }
}
