package org.hito.organisation.contact.web;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.contact.InviteContact;
import org.hito.organisation.register.Organisation;
import org.springframework.stereotype.Component;

/** Supplies the contacts on the page of an organisation. */
@Component
public class ContactCards {

    /** @param earlier names that were entered before consent was required */
    public record Cards(List<ContactJson.ContactResponse> items, List<String> earlier, boolean mayInvite) {}

    private final Contacts contacts;
    private final InviteContact invite;
    private final ContactJson json;

    ContactCards(Contacts contacts, InviteContact invite, ContactJson json) {
        this.contacts = contacts;
        this.invite = invite;
        this.json = json;
    }

    /** Empty if the current user may not read them. Active contacts come first. */
    public Optional<Cards> of(Organisation organisation) {
        if (!contacts.seen(organisation)) {
            return Optional.empty();
        }
        List<ContactJson.ContactResponse> items = json.views(contacts.of(organisation.id()).stream()
                .sorted(Comparator.comparing(Contact::status))
                .toList());
        return Optional.of(new Cards(
                items, contacts.earlier(organisation.id()), !items.isEmpty() && invite.invites(organisation)));
    }

    public void requireRead(Organisation organisation) {
        contacts.permission(organisation).require();
    }
}
