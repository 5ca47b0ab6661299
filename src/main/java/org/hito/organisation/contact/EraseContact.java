package org.hito.organisation.contact;

import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Irreversible;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.ErasureReason;
import org.hito.organisation.OrganisationAuditEvents;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;

/** Erases a contact's personal data everywhere, for all purposes. The teams that see the contact and administrators may do so. */
@CommandRoute(
        name = "erase-contact",
        summary = "Erase a contact's personal data; the fact that somebody consented stays verifiable",
        page = "/contacts/{id}/erase",
        operation = "contact_erase",
        query = "ground",
        notice = "actor.contact.erased")
@Irreversible("confirm.erase")
public class EraseContact implements ButtonCommand<EraseContact.Request, Contact>, SubjectLoader<EraseContact.Request> {

    /** The contact, and the legal ground that the user chose on the page. */
    public record Request(Contact contact, ErasureReason ground) {}

    private final ContactTable table;
    private final Contacts contacts;
    private final Erasure erasure;
    private final People people;
    private final AuditLog auditLog;

    EraseContact(ContactTable table, Contacts contacts, Erasure erasure, People people, AuditLog auditLog) {
        this.table = table;
        this.contacts = contacts;
        this.erasure = erasure;
        this.people = people;
        this.auditLog = auditLog;
    }

    /** Auditors may see the preview too. */
    public Contact seen(UUID id) {
        return people.current().has(Role.AUDITOR) ? table.get(id) : mine(id);
    }

    public Erasure.ErasurePreview look(UUID id) {
        return erasure.preview(ContactsToErase.KIND, seen(id).id()).withoutSearchTerms();
    }

    public boolean mayErase(Contact contact) {
        return people.current().has(Role.ADMINISTRATOR) || contacts.seen(contact);
    }

    @Override
    public Request find(Target target) {
        ErasureReason ground = ErasureReason.of(target.parameter("ground"));
        return new Request(mine(target.id("problem.contact-not-found")), ground);
    }

    @Override
    public String page(Request request) {
        return pageAfter(request.contact());
    }

    /** Administrators and auditors return to the retention page instead of the register. */
    public String pageAfter(Contact contact) {
        PersonView reader = people.current();
        return reader.oversees() ? "/retention" : "/actors/" + contact.organisation();
    }

    /** Users who may not erase the contact do not find it. */
    @Override
    public Permission permission(Request request) {
        return Permission.granted()
                .unless(
                        request.contact().status() == Contact.Status.ERASED,
                        () -> StateConflict.harmless("problem.contact-erased"));
    }

    @Override
    public Contact execute(Request request) {
        UUID id = request.contact().id();
        for (Contact contact : table.ofSamePerson(table.lock(id))) {
            erasure.erase(ContactsToErase.KIND, contact.id(), request.ground());
            auditLog.record(contacts.entry(OrganisationAuditEvents.CONTACT_ERASED, contact)
                    .with("commitment", contact.commitment()));
        }
        return table.get(id);
    }

    private Contact mine(UUID id) {
        Contact contact = table.get(id);
        if (!mayErase(contact)) {
            throw new NotFound("problem.contact-not-found");
        }
        return contact;
    }
}
