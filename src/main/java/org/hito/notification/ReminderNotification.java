package org.hito.notification;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.workflow.task.step.ReminderSent;
import org.hito.workflow.task.step.Reminders;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Mails a reminder that one of the chamber's process models has triggered. It is dropped if its task is completed before the
 * mail is written.
 */
@Component
class ReminderNotification implements NotificationKind {

    private final Outbox outbox;
    private final Reminders reminders;

    ReminderNotification(Outbox outbox, Reminders reminders) {
        this.outbox = outbox;
        this.reminders = reminders;
    }

    @Override
    public String name() {
        return "REMINDER";
    }

    @Override
    public int order() {
        return 96;
    }

    @EventListener
    void on(ReminderSent reminder) {
        Map<String, String> facts = new HashMap<>(Map.of(
                "definition", reminder.definition(),
                "element", reminder.element(),
                "initiative", reminder.initiative().toString(),
                "to", reminder.recipients().stream().map(UUID::toString).collect(Collectors.joining(",")),
                "path", reminder.path()));
        if (reminder.task() != null) {
            facts.put("task", reminder.task());
        }
        outbox.putForEveryone(this, UUID.randomUUID().toString(), facts);
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        String task = outboxEvent.facts().get("task");
        if (outboxEvent.fact("to").isEmpty() || (task != null && !reminders.isOpen(task))) {
            return Optional.empty();
        }
        Set<UUID> readers = Stream.of(outboxEvent.fact("to").split(","))
                .map(UUID::fromString)
                .collect(Collectors.toSet());
        return Optional.of(NotificationContent.of(readers, "notification.reminder", outboxEvent.fact("path"))
                .with("about", reminders.subject(UUID.fromString(outboxEvent.fact("initiative")), task))
                .with("reminder", reminders.text(outboxEvent.fact("definition"), outboxEvent.fact("element"))));
    }
}
