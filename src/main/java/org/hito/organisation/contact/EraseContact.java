package org.hito.organisation.contact;

import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.identity.erasure.Erasure;
import org.hito.identity.erasure.Ground;
import org.hito.organisation.register.Organisations;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Who a contact is goes for good, wherever it stands: asked by the teams that see the contact, and by administrators. */
@Component
public class EraseContact {

    private final ContactTable table;
    private final Contacts contacts;
    private final Organisations organisations;
    private final Erasure erasure;
    private final People people;
    private final Trail trail;

    EraseContact(
            ContactTable table,
            Contacts contacts,
            Organisations organisations,
            Erasure erasure,
            People people,
            Trail trail) {
        this.table = table;
        this.contacts = contacts;
        this.organisations = organisations;
        this.erasure = erasure;
        this.people = people;
        this.trail = trail;
    }

    /** Auditors see what it would do. */
    public Contact seen(UUID id) {
        return people.current().has(Role.AUDITOR) ? table.get(id) : mine(id);
    }

    public Erasure.Outlook look(UUID id) {
        return erasure.look(ContactsToErase.KIND, seen(id).id()).withoutWords();
    }

    public boolean mayErase(Contact contact) {
        return people.current().has(Role.ADMINISTRATOR) || contacts.seen(organisations.known(contact.organisation()));
    }

    @Transactional
    public Contact execute(UUID id, Ground ground) {
        Contact contact = mine(id);
        if (contact.status() == Contact.Status.ERASED) {
            throw StateMoved.slip("problem.contact-erased");
        }
        erasure.erase(ContactsToErase.KIND, id, ground);
        trail.record(TrailEntry.of(AuditStream.SYSTEM, "actor.contact-erased")
                .with("contact", id.toString())
                .with("organisation", contact.organisation().toString())
                .with("name", organisations.known(contact.organisation()).name())
                .with("commitment", contact.commitment()));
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
