package org.hito.organisation.contact;

import java.util.List;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.organisation.register.LegacyContacts;
import org.hito.organisation.register.Organisation;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;

/**
 * Erases an organisation's legacy contact persons: those entered in forms before Hito recorded data protection consent.
 */
@CommandRoute(
        name = "erase-earlier-contacts",
        summary = "Erase the people whom forms named before consent was collected",
        page = "/actors/{id}/earlier-contacts/erase",
        operation = "contact_eraseEarlier",
        notice = "actor.contact.erased")
@Irreversible("confirm.erase")
public class EraseEarlierContacts implements ButtonCommand<Organisation, EraseEarlierContacts.Earlier> {

    /** The contact persons without a recorded consent that an organisation still has. */
    public record Earlier(List<String> items) {}

    private final Contacts contacts;
    private final LegacyContacts legacyContacts;
    private final AuditLog auditLog;

    EraseEarlierContacts(Contacts contacts, LegacyContacts legacyContacts, AuditLog auditLog) {
        this.contacts = contacts;
        this.legacyContacts = legacyContacts;
        this.auditLog = auditLog;
    }

    @Override
    public Permission permission(Organisation organisation) {
        return contacts.permission(organisation);
    }

    @Override
    public Earlier execute(Organisation organisation) {
        if (legacyContacts.erase(organisation.id()) == 0) {
            throw StateConflict.harmless("problem.contact-erased");
        }
        auditLog.record(AuditEntry.of(AuditStream.SYSTEM, OrganisationAuditEvents.EARLIER_CONTACTS_ERASED)
                .with("organisation", organisation.id().toString())
                .with("name", organisation.name()));
        return new Earlier(List.of());
    }
}
