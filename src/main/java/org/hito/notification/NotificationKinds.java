package org.hito.notification;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.notification.smtp.MailErrorText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** The registry of all notification kind beans. */
@Component
class NotificationKinds {

    private static final Logger LOG = LoggerFactory.getLogger(NotificationKinds.class);

    /** Resolved lazily, because the kinds depend on the outbox. */
    private final ObjectProvider<NotificationKind> kinds;

    private final TransactionTemplate transaction;

    NotificationKinds(ObjectProvider<NotificationKind> kinds, TransactionTemplate transaction) {
        this.kinds = kinds;
        this.transaction = transaction;
    }

    /** The kinds for which users choose a frequency. */
    List<String> names() {
        return kinds.stream()
                .filter(NotificationKind::optional)
                .sorted(Comparator.comparingInt(NotificationKind::order))
                .map(NotificationKind::name)
                .toList();
    }

    /** A kind that fails does not keep back the other reminders, or the daily mails. */
    void remind() {
        for (NotificationKind kind : kinds) {
            try {
                transaction.executeWithoutResult(status -> kind.remind());
            } catch (RuntimeException e) {
                LOG.error("Creating reminders of type {} failed: {}", kind.name(), MailErrorText.cause(e));
            }
        }
    }

    /** Empty if the event is no longer relevant or its kind no longer exists. */
    Optional<NotificationContent> content(OutboxEvent outboxEvent) {
        return kinds.stream()
                .filter(it -> it.name().equals(outboxEvent.kind()))
                .findFirst()
                .flatMap(it -> it.news(outboxEvent));
    }

    /** Among equally urgent ones, the kind that comes first in the preferences wins. */
    OutboxEvent mostUrgent(Collection<OutboxEvent> events) {
        Map<String, NotificationKind> byName =
                kinds.stream().collect(Collectors.toMap(NotificationKind::name, it -> it));
        Function<OutboxEvent, NotificationKind> kind = it -> Objects.requireNonNull(byName.get(it.kind()));
        return Collections.min(
                events,
                Comparator.<OutboxEvent>comparingLong(it -> -kind.apply(it).urgency(it))
                        .thenComparingInt(it -> kind.apply(it).order()));
    }

    /** A kind that fails does not keep back the other mails. */
    void delivered(List<OutboxEvent> occasions, UUID recipient) {
        for (OutboxEvent event : occasions) {
            try {
                kinds.stream()
                        .filter(it -> it.name().equals(event.kind()))
                        .forEach(it -> it.delivered(event, recipient));
            } catch (RuntimeException e) {
                LOG.error("Following up a sent mail of type {} failed: {}", event.kind(), MailErrorText.cause(e));
            }
        }
    }

    void undelivered(List<OutboxEvent> occasions, UUID recipient) {
        occasions.forEach(event -> kinds.stream()
                .filter(it -> it.name().equals(event.kind()))
                .forEach(it -> it.undelivered(event, recipient)));
    }

    List<Attachment> attachments(List<OutboxEvent> occasions, UUID recipient) {
        return occasions.stream()
                .flatMap(outboxEvent -> kinds.stream()
                        .filter(it -> it.name().equals(outboxEvent.kind()))
                        .flatMap(it -> it.attachments(outboxEvent, recipient).stream()))
                .toList();
    }
}
