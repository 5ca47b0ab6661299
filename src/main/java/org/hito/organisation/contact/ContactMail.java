package org.hito.organisation.contact;

import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

/** Sends mail to contacts who have no account. Implemented by the notification module. */
public interface ContactMail {

    /** Whether mail can be sent at all. If not, the contact must be phoned. */
    boolean canSend();

    /**
     * Queues a mail in the transaction of the event that it reports.
     *
     * @param to a contact with a valid consent for this purpose
     * @param messageKey the prefix of its message keys: {@code <words>.subject}, {@code <words>.lead}, {@code <words>.action}
     * @param facts the values of the texts' placeholders
     * @param path the linked page, which needs no sign-in; the consent is withdrawn through a separate link
     */
    void write(Contact to, String messageKey, Map<String, String> facts, String path);

    /** When the latest mail that is waiting or was refused was written, for each of these contacts that has one. */
    Map<UUID, Instant> lastUnsent(Collection<UUID> contacts);

    /** Deletes those mails to a contact that have not been sent and whose plain text meets the condition. */
    void discardUnsent(UUID contact, Predicate<String> text);
}
