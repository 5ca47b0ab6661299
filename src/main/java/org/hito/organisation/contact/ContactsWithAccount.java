package org.hito.organisation.contact;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.springframework.stereotype.Component;

/** Matches contacts to user accounts by mail address. Only administrators can set an account's address. */
@Component
public class ContactsWithAccount {

    record ContactAddress(UUID organisation, String mail) {}

    private final ContactTable contacts;
    private final People people;

    ContactsWithAccount(ContactTable contacts, People people) {
        this.contacts = contacts;
        this.people = people;
    }

    /** The initiative's organisations that the person represents. */
    public Set<UUID> organisationsOf(UUID person, UUID initiative) {
        return in(initiative, List.of(person)).getOrDefault(person, Set.of());
    }

    /** The same for all enabled users. */
    public Map<UUID, Set<UUID>> in(UUID initiative) {
        return in(initiative, people.enabled().stream().map(PersonView::id).toList());
    }

    private Map<UUID, Set<UUID>> in(UUID initiative, Collection<UUID> personIds) {
        List<ContactAddress> reached = contacts.addressesIn(initiative);
        Map<UUID, Set<UUID>> found = new HashMap<>();
        if (!reached.isEmpty()) {
            for (Addressee it : people.addressees(personIds).values()) {
                String mail = it.email().toLowerCase(Locale.ROOT);
                reached.stream()
                        .filter(contact -> contact.mail().equals(mail))
                        .forEach(contact -> found.computeIfAbsent(it.id(), id -> new HashSet<>())
                                .add(contact.organisation()));
            }
        }
        return found;
    }
}
