package org.hito.organisation.contact;

import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.platform.CurrentUser;
import org.springframework.stereotype.Component;

/** Stores and logs new contacts. The caller checks the permission. */
@Component
class ContactWriter {

    private final ContactTable table;
    private final Contacts contacts;
    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final Clock clock;

    ContactWriter(ContactTable table, Contacts contacts, CurrentUser currentUser, AuditLog auditLog, Clock clock) {
        this.table = table;
        this.contacts = contacts;
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.clock = clock;
    }

    Contact add(UUID organisation, ContactPerson person, GivenConsent consent, ConsentTerms terms) {
        Contact contact = table.add(organisation, person, consent, terms, currentUser.person(), clock.instant());
        AuditEntry entry = contacts.entry(OrganisationAuditEvents.CONTACT_RECORDED, contact)
                .with("purpose", contact.purpose().name())
                .with("textVersion", contact.textVersion())
                .with("obtained", contact.obtained().name())
                .with("consentedOn", contact.consentedOn().toString())
                .with("commitment", contact.commitment());
        if (terms.controller() != null) {
            entry = entry.with("dataController", List.of(terms.controller().arguments()));
        }
        if (terms.initiative() != null) {
            entry = entry.with("initiative", terms.initiative().toString());
        }
        auditLog.record(entry);
        return contact;
    }
}
