package org.hito.organisation.contact.web;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.organisation.contact.Contacts;
import org.hito.organisation.contact.InviteContact;
import org.hito.organisation.contact.RecordingTeams;
import org.hito.organisation.register.Organisation;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Supplies the contacts on the page of an organisation. */
@Component
public class ContactCards {

    /**
     * @param earlier names that were entered before consent was required
     * @param participant whether the organisation takes part in an initiative of the current user
     * @param teams if it does not, the initiatives for which the user can record a contact or a call
     */
    public record Cards(
            List<Card> items, List<String> earlier, boolean participant, List<RecordingTeams.RecordingTeam> teams) {}

    /**
     * One person.
     *
     * @param consents one for each purpose, valid ones first
     * @param invitable the contact whose account the current user manages, or null
     * @param onlyTeam the name of the only team that reads it, or null
     */
    public record Card(
            List<ContactJson.ContactResponse> consents,
            ContactJson.@Nullable ContactResponse invitable,
            @Nullable String onlyTeam) {}

    private final Contacts contacts;
    private final InviteContact invite;
    private final ContactJson json;
    private final RecordingTeams teams;

    ContactCards(Contacts contacts, InviteContact invite, ContactJson json, RecordingTeams teams) {
        this.contacts = contacts;
        this.invite = invite;
        this.json = json;
        this.teams = teams;
    }

    /** Empty if the current user may neither read nor record any. Active contacts come first. */
    public Optional<Cards> of(Organisation organisation) {
        boolean participant = contacts.seen(organisation);
        List<RecordingTeams.RecordingTeam> own =
                participant || AsOfTime.read() != null ? List.of() : teams.ofCurrentUser();
        List<Contact> readable = contacts.readable(organisation);
        if (!participant && own.isEmpty() && readable.isEmpty()) {
            return Optional.empty();
        }
        boolean mayInvite = !readable.isEmpty() && invite.invites(organisation);
        Map<UUID, ContactJson.ContactResponse> views =
                json.views(readable).stream().collect(Collectors.toMap(ContactJson.ContactResponse::id, it -> it));
        Map<String, List<Contact>> byPerson = readable.stream()
                .sorted(Comparator.comparing(Contact::status))
                .collect(Collectors.groupingBy(Contact::personKey, LinkedHashMap::new, Collectors.toList()));
        List<Card> cards =
                byPerson.values().stream().map(it -> card(it, views, mayInvite)).toList();
        return Optional.of(
                new Cards(cards, participant ? contacts.earlier(organisation.id()) : List.of(), participant, own));
    }

    private static Card card(List<Contact> person, Map<UUID, ContactJson.ContactResponse> views, boolean mayInvite) {
        Optional<Contact> invitable = person.stream()
                .filter(it -> mayInvite && it.acceptsMail() && it.purpose() != ContactPurpose.NEWS)
                .max(Comparator.comparing(it -> it.account() != null));
        Contact first = person.get(0);
        return new Card(
                person.stream()
                        .map(it -> Objects.requireNonNull(views.get(it.id())))
                        .toList(),
                invitable.map(it -> views.get(it.id())).orElse(null),
                first.restrictedTo() == null ? null : first.teamName());
    }
}
