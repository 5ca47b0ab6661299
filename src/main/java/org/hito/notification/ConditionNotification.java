package org.hito.notification;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.condition.ConditionDue;
import org.hito.council.condition.ConditionLapsed;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Notifies the owner of a condition (an obligation attached to a council's approval) and the team when it is nearly due or
 * has lapsed. The chair is also notified of a lapse.
 */
@Component
class ConditionNotification implements NotificationKind {

    private final Outbox outbox;
    private final RecipientResolver recipientResolver;
    private final Initiatives initiatives;
    private final DateFormatter dateFormatter;

    ConditionNotification(
            Outbox outbox, RecipientResolver recipientResolver, Initiatives initiatives, DateFormatter dateFormatter) {
        this.outbox = outbox;
        this.recipientResolver = recipientResolver;
        this.initiatives = initiatives;
        this.dateFormatter = dateFormatter;
    }

    @Override
    public String name() {
        return "CONDITION";
    }

    @Override
    public int order() {
        return 60;
    }

    @EventListener
    void on(ConditionDue event) {
        Map<String, String> facts = facts("due", event.text(), event.due(), event.initiative());
        facts.put("owner", event.owner().toString());
        outbox.put(this, event.condition().toString(), facts);
    }

    @EventListener
    void on(ConditionLapsed event) {
        Map<String, String> facts = facts("lapsed", event.text(), event.due(), event.initiative());
        facts.put("owner", event.owner().toString());
        facts.put("body", event.body().toString());
        outbox.put(this, event.condition().toString(), facts);
    }

    private static Map<String, String> facts(String what, String text, LocalDate due, @Nullable UUID initiative) {
        Map<String, String> facts = new HashMap<>(Map.of("what", what, "text", text, "due", due.toString()));
        if (initiative != null) {
            facts.put("initiative", initiative.toString());
        }
        return facts;
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        Optional<UUID> initiative =
                Optional.ofNullable(outboxEvent.facts().get("initiative")).map(UUID::fromString);
        Set<UUID> concerned = new HashSet<>();
        Optional.ofNullable(outboxEvent.facts().get("owner"))
                .map(UUID::fromString)
                .ifPresent(concerned::add);
        Optional.ofNullable(outboxEvent.facts().get("body"))
                .map(it -> recipientResolver.of(List.of("chair@" + it)))
                .ifPresent(concerned::addAll);
        initiative.map(recipientResolver::team).ifPresent(concerned::addAll);
        String path = initiative.map(it -> "/initiatives/" + it + "/council").orElse("/conditions");
        return Optional.of(NotificationContent.of(concerned, "notification.condition-" + outboxEvent.fact("what"), path)
                .with("condition", outboxEvent.fact("text"))
                .with("due", dateFormatter.day(LocalDate.parse(outboxEvent.fact("due"))))
                .with(
                        "initiative",
                        initiative
                                .flatMap(initiatives::find)
                                .map(Initiative::name)
                                .orElse(null)));
    }
}
