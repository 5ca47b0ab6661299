package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import org.hito.organisation.contact.ConsentLinks;
import org.hito.organisation.contact.Contact;
import org.hito.organisation.contact.ContactMail;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Queues mails to the contacts of organisations. Contacts are not users and have no notification preferences, so the mail
 * goes straight to the queue, with a link to withdraw consent.
 */
@Component
class ContactMails implements ContactMail {

    private final MailTable mails;
    private final MailRenderer mailRenderer;
    private final ConsentLinks consents;
    private final Clock clock;
    private final boolean somewhere;

    ContactMails(
            MailTable mails,
            MailRenderer mailRenderer,
            ConsentLinks consents,
            Clock clock,
            ObjectProvider<MailTransport> transport) {
        this.mails = mails;
        this.mailRenderer = mailRenderer;
        this.consents = consents;
        this.clock = clock;
        this.somewhere = transport.getIfAvailable() != null;
    }

    @Override
    public boolean canSend() {
        return somewhere;
    }

    @Override
    public Map<UUID, Instant> lastUnsent(Collection<UUID> contacts) {
        return mails.lastUnsent(contacts);
    }

    @Override
    @Transactional(propagation = Propagation.MANDATORY)
    public void write(Contact to, String messageKey, Map<String, String> facts, String path) {
        if (to.person() == null) {
            throw new IllegalStateException("Contact " + to.id() + " may not be written to");
        }
        Instant now = clock.instant();
        NotificationContent notificationContent = new NotificationContent(Set.of(), messageKey, facts, path, null);
        mails.addForContact(
                UUID.randomUUID(),
                to.id(),
                NotificationPreference.SPANISH.getLanguage(),
                mailRenderer.toContact(
                        to.person().name(), NotificationPreference.SPANISH, notificationContent, consents.of(to)),
                now);
    }

    @Override
    @Transactional(propagation = Propagation.MANDATORY)
    public void discardUnsent(UUID contact, Predicate<String> text) {
        mails.deleteUnsent(contact, text);
    }
}
