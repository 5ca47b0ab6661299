package org.hito.organisation.contact;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditStream;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Team;
import org.hito.organisation.register.LegacyContacts;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.Organisations;
import org.hito.platform.Permission;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * Reads contacts. The teams of an organisation's initiatives see and edit them. A contact that was recorded for another initiative
 * belongs to that team alone until the organisation joins it.
 */
@Component
public class Contacts implements SubjectLoader<Contact> {

    private final ContactTable table;
    private final LegacyContacts legacyContacts;
    private final Organisations organisations;
    private final InitiativeAccess access;
    private final AsOfReader asOfReader;
    private final Team team;
    private final People people;

    Contacts(
            ContactTable table,
            LegacyContacts legacyContacts,
            Organisations organisations,
            InitiativeAccess access,
            AsOfReader asOfReader,
            Team team,
            People people) {
        this.asOfReader = asOfReader;
        this.table = table;
        this.legacyContacts = legacyContacts;
        this.organisations = organisations;
        this.access = access;
        this.team = team;
        this.people = people;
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

    boolean seen(Contact contact) {
        UUID initiative = contact.restrictedTo();
        return initiative == null
                ? seen(organisations.known(contact.organisation()))
                : !ownAmong(List.of(initiative)).isEmpty();
    }

    private Set<UUID> ownAmong(List<UUID> initiatives) {
        return initiatives.isEmpty() || people.current().has(Role.AUDITOR)
                ? Set.of()
                : team.initiativesOf(people.current().id(), initiatives);
    }

    /** The contacts that the current user may read, which may be none. */
    public List<Contact> readable(Organisation organisation) {
        List<Contact> all = table.of(organisation.id());
        boolean participant = seen(organisation);
        Set<UUID> own = ownAmong(
                all.stream().flatMap(it -> Stream.ofNullable(it.restrictedTo())).toList());
        return all.stream()
                .filter(it -> it.restrictedTo() == null ? participant : own.contains(it.restrictedTo()))
                .toList();
    }

    /** Like {@link #readable}, but refuses a user who has nothing to do with the organisation. */
    public List<Contact> of(UUID id) {
        Organisation organisation = organisations.get(id);
        List<Contact> readable = readable(organisation);
        if (readable.isEmpty()) {
            permission(organisation).require();
        }
        return readable;
    }

    /** Throws not found for users outside those teams. */
    public Contact get(UUID id) {
        Contact contact = table.get(id);
        if (!seen(contact)) {
            throw new NotFound("problem.contact-not-found");
        }
        return contact;
    }

    /** The people whom forms named before Hito asked for consent. */
    public List<String> earlier(UUID organisation) {
        permission(organisations.get(organisation)).require();
        return legacyContacts.of(organisation);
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
    public String title(Contact contact) {
        return contact.person() == null ? "" : contact.person().name();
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
