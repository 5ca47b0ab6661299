package org.hito.notification;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.hito.identity.Addressee;
import org.hito.identity.People;
import org.hito.notification.smtp.MailErrorText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Determines the recipients of the outbox's events and writes their mails. Each batch is one transaction, so a crash leaves
 * no partial result.
 */
@Component
class OutboxProcessor {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxProcessor.class);

    private final OutboxTable outbox;
    private final MailNotificationTable notifications;
    private final MailTable mails;
    private final NotificationKinds notificationKinds;
    private final NotificationPreferences notificationPreferences;
    private final MailRenderer mailRenderer;
    private final People people;
    private final TransactionTemplate transaction;
    private final Clock clock;

    OutboxProcessor(
            OutboxTable outbox,
            MailNotificationTable notifications,
            MailTable mails,
            NotificationKinds notificationKinds,
            NotificationPreferences notificationPreferences,
            MailRenderer mailRenderer,
            People people,
            TransactionTemplate transaction,
            Clock clock) {
        this.outbox = outbox;
        this.notifications = notifications;
        this.mails = mails;
        this.notificationKinds = notificationKinds;
        this.notificationPreferences = notificationPreferences;
        this.mailRenderer = mailRenderer;
        this.people = people;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Processes all waiting batches. A failed batch stays and is retried with increasing delays. */
    void processAll() {
        Attempt attempt = new Attempt();
        while (attempt.more) {
            try {
                transaction.executeWithoutResult(status -> attempt.next());
            } catch (RuntimeException e) {
                LOG.error(
                        "Creating the notifications for an event failed, and is retried later: {}",
                        MailErrorText.cause(e));
                attempt.failed(e);
            }
        }
    }

    private class Attempt {
        private boolean more = true;
        private Optional<OutboxTable.Batch> batch = Optional.empty();

        void next() {
            Instant now = clock.instant();
            batch = outbox.claim(now);
            more = batch.isPresent();
            batch.ifPresent(it -> {
                notifyRecipients(it.occasions(), now);
                outbox.markProcessed(it.occasions(), now);
            });
        }

        void failed(RuntimeException failure) {
            more = batch.isPresent();
            batch.ifPresent(it -> transaction.executeWithoutResult(
                    status -> outbox.failed(it, clock.instant(), MailErrorText.cause(failure))));
        }
    }

    private void notifyRecipients(List<OutboxEvent> occasions, Instant now) {
        Map<UUID, List<OutboxEvent>> wanted = new HashMap<>();
        Map<OutboxEvent, NotificationContent> spanish = new HashMap<>();
        Set<UUID> concerned = new TreeSet<>();
        for (OutboxEvent outboxEvent : occasions) {
            MailRenderer.withLocale(NotificationPreference.SPANISH, () -> notificationKinds.content(outboxEvent))
                    .ifPresent(notificationContent -> {
                        spanish.put(outboxEvent, notificationContent);
                        notificationContent.readers().stream()
                                .filter(reader -> !reader.equals(outboxEvent.actor()))
                                .forEach(reader -> {
                                    concerned.add(reader);
                                    wanted.computeIfAbsent(reader, it -> new ArrayList<>())
                                            .add(outboxEvent);
                                });
                    });
        }
        Map<UUID, Addressee> addressees = people.addressees(concerned);
        Map<UUID, NotificationPreference> chosen = notificationPreferences.of(concerned);
        concerned.stream()
                .filter(addressees::containsKey)
                .forEach(reader -> notifyRecipients(
                        Objects.requireNonNull(addressees.get(reader)),
                        chosen.getOrDefault(reader, NotificationPreference.NONE),
                        wanted.getOrDefault(reader, List.of()),
                        spanish,
                        now));
    }

    /** @param spanish the Spanish content, which was already built to find the recipients */
    private void notifyRecipients(
            Addressee reader,
            NotificationPreference notificationPreference,
            List<OutboxEvent> occasions,
            Map<OutboxEvent, NotificationContent> spanish,
            Instant now) {
        List<OutboxEvent> atOnce = new ArrayList<>();
        UUID mail = UUID.randomUUID();
        for (OutboxEvent outboxEvent : occasions) {
            switch (notificationPreference.of(outboxEvent.kind())) {
                case AT_ONCE -> atOnce.add(outboxEvent);
                case DAILY -> notifications.add(outboxEvent.id(), reader.id(), null, now);
                case NEVER -> {}
            }
        }
        Locale language = notificationPreference.language();
        Map<OutboxEvent, NotificationContent> news = new LinkedHashMap<>();
        atOnce.forEach(it -> inLanguage(language, it, spanish).ifPresent(notified -> news.put(it, notified)));
        if (news.isEmpty()) {
            return;
        }
        List<OutboxEvent> notified = List.copyOf(news.keySet());
        mails.add(
                mail,
                reader.id(),
                notified.size() == 1 ? notified.get(0).kind() : Mail.SEVERAL,
                language.getLanguage(),
                mailRenderer.immediate(
                        reader,
                        language,
                        List.copyOf(news.values()),
                        Objects.requireNonNull(news.get(notificationKinds.mostUrgent(notified)))),
                notified.getLast().at(),
                now);
        notified.forEach(it -> notifications.add(it.id(), reader.id(), mail, now));
    }

    /** Builds the content again only if the recipient has another language. Empty if the event is no longer relevant. */
    private Optional<NotificationContent> inLanguage(
            Locale language, OutboxEvent outboxEvent, Map<OutboxEvent, NotificationContent> spanish) {
        return language.equals(NotificationPreference.SPANISH)
                ? Optional.ofNullable(spanish.get(outboxEvent))
                : MailRenderer.withLocale(language, () -> notificationKinds.content(outboxEvent));
    }
}
