package org.hito.organisation.contact;

import java.time.Clock;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.identity.account.AccountDeclined;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.register.Organisations;
import org.hito.platform.text.NameNormaliser;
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
    private final People people;

    ReachableContacts(
            ContactTable table,
            Organisations organisations,
            AuditLog auditLog,
            Clock clock,
            ContactAccounts accounts,
            People people) {
        this.table = table;
        this.organisations = organisations;
        this.auditLog = auditLog;
        this.clock = clock;
        this.accounts = accounts;
        this.people = people;
    }

    /** The contact who consented most recently. */
    public Optional<Contact> of(UUID organisation, ContactPurpose purpose) {
        return table.of(organisation).stream()
                .filter(it -> it.acceptsMail() && it.purpose() == purpose)
                .max(Comparator.comparing(Contact::recordedAt));
    }

    /** Empty if the contact no longer accepts mail. */
    public Optional<Contact> ifActive(UUID contact) {
        return Optional.of(table.get(contact)).filter(Contact::acceptsMail);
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

    /** The valid consents of the same person, for all purposes. */
    public List<Contact> consentsOf(Contact contact) {
        return table.ofSamePerson(contact).stream()
                .filter(Contact::isActive)
                .sorted(Comparator.comparing(Contact::purpose))
                .toList();
    }

    /** The valid consents of a firm's user. An account that an administrator created is matched by its name and mail address. */
    public List<Contact> consentsOfAccount(UUID account, UUID firm) {
        return table.withAccount(account)
                .or(() -> Stream.ofNullable(people.addressees(List.of(account)).get(account))
                        .flatMap(user -> table.of(firm).stream().filter(it -> isOf(user, it)))
                        .findFirst())
                .map(this::consentsOf)
                .orElse(List.of());
    }

    private static boolean isOf(Addressee user, Contact contact) {
        ContactPerson person = contact.person();
        return person != null
                && contact.acceptsMail()
                && person.mail().equalsIgnoreCase(user.email())
                && NameNormaliser.of(person.name()).equals(NameNormaliser.of(user.displayName()));
    }

    /** Withdraws the person's consent for the purpose of this contact, or for all purposes, at their own request. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void withdrawConsents(UUID id, boolean allPurposes) {
        Contact contact = table.lock(id);
        if (allPurposes || contact.isActive()) {
            consentsOf(contact).stream()
                    .filter(it -> allPurposes || it.purpose() == contact.purpose())
                    .forEach(it -> withdrawConsent(it.id()));
        }
    }

    /** Withdraws the consent at the contact's own request. */
    @Transactional(propagation = Propagation.MANDATORY)
    public void withdrawConsent(UUID id) {
        Contact contact = table.lock(id);
        if (contact.status() == Contact.Status.ACTIVE) {
            table.withdrawn(id, clock.instant());
            accounts.end(contact);
            auditLog.record(AuditEntry.of(AuditStream.SYSTEM, OrganisationAuditEvents.CONSENT_TAKEN_BACK)
                    .with("contact", id.toString())
                    .with("organisation", contact.organisation().toString())
                    .with("name", organisations.known(contact.organisation()).name()));
        }
    }
}
