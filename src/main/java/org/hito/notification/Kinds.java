package org.hito.notification;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** The registry of all notification kind beans. */
@Component
class Kinds {

    /** Resolved lazily, because the kinds depend on the outbox. */
    private final ObjectProvider<NoticeKind> kinds;

    Kinds(ObjectProvider<NoticeKind> kinds) {
        this.kinds = kinds;
    }

    List<String> names() {
        return kinds.stream()
                .sorted(Comparator.comparingInt(NoticeKind::order))
                .map(NoticeKind::name)
                .toList();
    }

    void remind() {
        kinds.forEach(NoticeKind::remind);
    }

    /** Empty if the event is no longer relevant or its kind no longer exists. */
    Optional<News> news(Occasion occasion) {
        return kinds.stream()
                .filter(it -> it.name().equals(occasion.kind()))
                .findFirst()
                .flatMap(it -> it.news(occasion));
    }

    List<Attachment> attachments(List<Occasion> occasions, UUID recipient) {
        return occasions.stream()
                .flatMap(occasion -> kinds.stream()
                        .filter(it -> it.name().equals(occasion.kind()))
                        .flatMap(it -> it.attachments(occasion, recipient).stream()))
                .toList();
    }
}
