package org.hito.organisation.contact;

import java.util.List;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.organisation.register.LegacyContacts;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.past.AsOfReader;
import org.springframework.stereotype.Component;

/** Reads contacts. Only the teams of initiatives in which the organisation participates may see and edit them. */
@Component
public class Contacts implements SubjectLoader<Contact> {

    private final ContactTable table;
    private final LegacyContacts earlier;
    private final Organisations organisations;
    private final InitiativeAccess access;
    private final AsOfReader asOfReader;

    Contacts(
            ContactTable table,
            LegacyContacts earlier,
            Organisations organisations,
            InitiativeAccess access,
            AsOfReader asOfReader) {
        this.asOfReader = asOfReader;
        this.table = table;
        this.earlier = earlier;
        this.organisations = organisations;
        this.access = access;
    }

    /** Uses today's access, even with an as-of date. */
    public boolean seen(Organisation organisation) {
        return asOfReader.now(() -> organisations.initiatives(organisation)).stream()
                .anyMatch(it -> access.sight(it) == Sight.TEAM);
    }

    /** Whether the current user may read and change the organisation's contacts. */
    public Permission permission(Organisation organisation) {
        return Permission.granted().unless(!seen(organisation), () -> new NotAllowed("problem.contacts-of-team"));
    }

    public List<Contact> of(UUID organisation) {
        permission(organisations.get(organisation)).require();
        return table.of(organisation);
    }

    /** Throws not found for users outside those teams. */
    public Contact get(UUID id) {
        Contact contact = table.get(id);
        if (!seen(organisations.known(contact.organisation()))) {
            throw new NotFound("problem.contact-not-found");
        }
        return contact;
    }

    /** The people whom forms named before Hito asked for consent. */
    public List<String> earlier(UUID organisation) {
        permission(organisations.get(organisation)).require();
        return earlier.of(organisation);
    }

    @Override
    public Contact find(Target target) {
        return get(target.id("problem.contact-not-found"));
    }

    @Override
    public Contact lock(Target target) {
        return table.lock(find(target).id());
    }

    @Override
    public String page(Contact contact) {
        return "/actors/" + contact.organisation();
    }

    AuditEntry entry(String event, Contact contact) {
        return AuditEntry.of(AuditStream.SYSTEM, event)
                .with("contact", contact.id().toString())
                .with("organisation", contact.organisation().toString())
                .with("name", organisations.known(contact.organisation()).name());
    }
}
