package org.hito.notification;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.identity.person.AlteredAddresses;
import org.hito.organisation.contact.ContactPerson;
import org.hito.organisation.contact.ReachableContacts;
import org.springframework.stereotype.Component;

/** Resolves a mail's recipient at the time of sending, so that a contact who has withdrawn consent gets no more mail. */
@Component
public class MailRecipients {

    private final People people;
    private final ReachableContacts contacts;
    private final AlteredAddresses addresses;

    MailRecipients(People people, ReachableContacts contacts, AlteredAddresses addresses) {
        this.people = people;
        this.contacts = contacts;
        this.addresses = addresses;
    }

    Optional<Addressee> of(Mail mail) {
        UUID person = mail.person();
        UUID contact = mail.contact();
        String address = mail.address();
        if (address != null) {
            return Optional.of(new Addressee(mail.id(), address, address));
        }
        if (person != null) {
            return Optional.ofNullable(people.addressees(List.of(person)).get(person))
                    .filter(_ -> !addresses.isKnownAsAltered(person));
        }
        return contact == null
                ? Optional.empty()
                : contacts.ifActive(contact).flatMap(it -> {
                    ContactPerson known = it.person();
                    return known == null
                            ? Optional.empty()
                            : Optional.of(new Addressee(contact, known.name(), known.mail()));
                });
    }

    /** The recipient's name for the demo pages. Empty for a contact who may no longer be contacted. */
    public String name(Mail mail) {
        UUID person = mail.person();
        return person == null
                ? of(mail).map(Addressee::displayName).orElse("")
                : people.find(person).map(it -> it.displayName()).orElse("");
    }
}
