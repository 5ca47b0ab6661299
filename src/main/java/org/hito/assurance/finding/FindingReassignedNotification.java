package org.hito.assurance.finding;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.notification.NotificationContent;
import org.hito.notification.NotificationKind;
import org.hito.notification.Outbox;
import org.hito.notification.OutboxEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Notifies the previous assignee when a finding is reassigned. The new assignee gets its task. */
@Component
class FindingReassignedNotification implements NotificationKind {

    private final Outbox outbox;
    private final People people;

    FindingReassignedNotification(Outbox outbox, People people) {
        this.outbox = outbox;
        this.people = people;
    }

    @Override
    public String name() {
        return "FINDING";
    }

    @Override
    public int order() {
        return 90;
    }

    @EventListener
    void on(FindingReassigned event) {
        outbox.put(
                this,
                event.finding().toString(),
                Map.of(
                        "title", event.title(),
                        "from", event.from().toString(),
                        "to", event.to().toString(),
                        "path", event.stillRead() ? "/findings/" + event.finding() : "/findings"));
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        return Optional.of(NotificationContent.of(
                        Set.of(UUID.fromString(outboxEvent.fact("from"))),
                        "notification.finding",
                        outboxEvent.fact("path"))
                .with("title", outboxEvent.fact("title"))
                .with(
                        "to",
                        people.find(UUID.fromString(outboxEvent.fact("to")))
                                .map(PersonView::displayName)
                                .orElse("")));
    }
}
