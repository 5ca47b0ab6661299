package org.hito.organisation.contact.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.organisation.contact.ConsentWay;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ContactPerson;
import org.hito.organisation.contact.ContactPurpose;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Maps contacts to their API representation. */
@Component
public class ContactJson implements ApiView<Contact, ContactJson.ContactResponse> {

    /**
     * @param person null once the consent is withdrawn or the person erased
     * @param username the person's username for the organisation, while the account is open
     * @param commitment the value in the audit log: the SHA-256 of a salt and the personal data
     */
    @Schema(name = "Told")
    public record ContactResponse(
            UUID id,
            UUID organisation,
            Contact.Status status,
            @Nullable ContactPerson person,
            Consent consent,
            String commitment,
            @Nullable OffsetDateTime withdrawnAt,
            @Nullable OffsetDateTime erasedAt,
            @Nullable String username) {}

    /** @param text what the person agreed to */
    public record Consent(
            ContactPurpose purpose,
            int textVersion,
            String text,
            LocalDate date,
            ConsentWay obtained,
            String recordedBy,
            OffsetDateTime recordedAt) {}

    private final People people;
    private final CommunityCalendar calendar;
    private final MessageSource texts;

    ContactJson(People people, CommunityCalendar calendar, MessageSource texts) {
        this.people = people;
        this.calendar = calendar;
        this.texts = texts;
    }

    @Override
    public ContactResponse view(Contact contact) {
        return views(List.of(contact)).get(0);
    }

    /** Reads the accounts that the contacts refer to in one statement. */
    List<ContactResponse> views(List<Contact> contacts) {
        List<UUID> ids = contacts.stream()
                .flatMap(it -> Stream.concat(Stream.of(it.recordedBy()), Stream.ofNullable(it.account())))
                .distinct()
                .toList();
        Map<UUID, PersonView> accounts = ids.isEmpty() ? Map.of() : people.all(ids);
        return contacts.stream().map(it -> view(it, accounts)).toList();
    }

    private ContactResponse view(Contact it, Map<UUID, PersonView> accounts) {
        return new ContactResponse(
                it.id(),
                it.organisation(),
                it.status(),
                it.person(),
                new Consent(
                        it.purpose(),
                        it.textVersion(),
                        texts.getMessage(it.text(), LocaleContextHolder.getLocale()),
                        it.consentedOn(),
                        it.obtained(),
                        Optional.ofNullable(accounts.get(it.recordedBy()))
                                .map(PersonView::displayName)
                                .orElse(""),
                        calendar.at(it.recordedAt())),
                it.commitment(),
                it.withdrawnAt() == null ? null : calendar.at(it.withdrawnAt()),
                it.erasedAt() == null ? null : calendar.at(it.erasedAt()),
                it.account() == null
                        ? null
                        : Optional.ofNullable(accounts.get(it.account()))
                                .filter(PersonView::enabled)
                                .map(PersonView::username)
                                .orElse(null));
    }
}
