package org.hito.notification;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A kind of notification, for which each user chooses a frequency. To add one, implement this interface, listen to the event
 * with a plain {@code @EventListener} and put it into the {@link Outbox}. Then add the texts that {@link NotificationContent} describes,
 * and {@code NoticeKind.<name>}.
 */
public interface NotificationKind {

    /** The constant name used in preferences and the API. */
    String name();

    /** The position on the preferences page; smaller comes first. */
    int order();

    /** Whether users may delay or switch off this kind. Otherwise it is not among their preferences. */
    default boolean optional() {
        return true;
    }

    /** Called outside any transaction, when the mail server has accepted the mail about the event. */
    default void delivered(OutboxEvent outboxEvent, UUID recipient) {}

    /** Called when the mail about the event is given up. */
    default void undelivered(OutboxEvent outboxEvent, UUID recipient) {}

    /**
     * Called every minute, in a transaction, for notifications that depend on a date rather than an event. Puts those that are due into the
     * outbox, under a key that prevents duplicates.
     */
    default void remind() {}

    /**
     * Builds the content in the recipient's language, or returns empty if it is no longer relevant. Called after the
     * transaction, and again for the daily mail.
     */
    Optional<NotificationContent> news(OutboxEvent outboxEvent);

    /** How urgent the event is, for the subject of a mail with several. What is late has its days. */
    default long urgency(OutboxEvent outboxEvent) {
        return 0;
    }

    /** The files for one recipient. They are read when the mail is sent, and are not stored with it. */
    default List<Attachment> attachments(OutboxEvent outboxEvent, UUID recipient) {
        return List.of();
    }
}
