package org.hito.notification;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** The registry of all notification kind beans. */
@Component
class NotificationKinds {

    /** Resolved lazily, because the kinds depend on the outbox. */
    private final ObjectProvider<NotificationKind> kinds;

    NotificationKinds(ObjectProvider<NotificationKind> kinds) {
        this.kinds = kinds;
    }

    List<String> names() {
        return kinds.stream()
                .sorted(Comparator.comparingInt(NotificationKind::order))
                .map(NotificationKind::name)
                .toList();
    }

    void remind() {
        kinds.forEach(NotificationKind::remind);
    }

    /** Empty if the event is no longer relevant or its kind no longer exists. */
    Optional<NotificationContent> content(OutboxEvent outboxEvent) {
        return kinds.stream()
                .filter(it -> it.name().equals(outboxEvent.kind()))
                .findFirst()
                .flatMap(it -> it.news(outboxEvent));
    }

    List<Attachment> attachments(List<OutboxEvent> occasions, UUID recipient) {
        return occasions.stream()
                .flatMap(outboxEvent -> kinds.stream()
                        .filter(it -> it.name().equals(outboxEvent.kind()))
                        .flatMap(it -> it.attachments(outboxEvent, recipient).stream()))
                .toList();
    }
}
