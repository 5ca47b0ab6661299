package org.hito.notification;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.decision.ReviewDue;
import org.hito.council.item.ItemTitles;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.TeamRole;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Notifies a council's chair and the initiative's director when one of the council's decisions is due for review. */
@Component
class ReviewDueNotification implements NotificationKind {

    private final Outbox outbox;
    private final RecipientResolver recipientResolver;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final ItemTitles titles;
    private final DateFormatter dateFormatter;

    ReviewDueNotification(
            Outbox outbox,
            RecipientResolver recipientResolver,
            Bodies bodies,
            Initiatives initiatives,
            ItemTitles titles,
            DateFormatter dateFormatter) {
        this.outbox = outbox;
        this.recipientResolver = recipientResolver;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.titles = titles;
        this.dateFormatter = dateFormatter;
    }

    @Override
    public String name() {
        return "REVIEW_DUE";
    }

    @Override
    public int order() {
        return 65;
    }

    @EventListener
    void on(ReviewDue event) {
        Map<String, String> facts = new HashMap<>(Map.of(
                "title",
                event.title(),
                "body",
                event.body().toString(),
                "due",
                event.due().toString(),
                "grounds",
                event.grounds()));
        if (event.initiative() != null) {
            facts.put("initiative", event.initiative().toString());
        }
        outbox.put(this, event.round().toString(), facts, name() + " " + event.round() + " " + event.due());
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        UUID body = UUID.fromString(outboxEvent.fact("body"));
        Optional<UUID> initiative =
                Optional.ofNullable(outboxEvent.facts().get("initiative")).map(UUID::fromString);
        List<String> keys = initiative
                .map(it -> List.of("chair@" + body, TeamRole.DIRECTOR.modelName() + "@" + it))
                .orElse(List.of("chair@" + body));
        return Optional.of(NotificationContent.of(
                        recipientResolver.of(keys), "notification.review-due", "/decisions/" + outboxEvent.subject())
                .with("title", titles.say(outboxEvent.fact("title")))
                .with("due", dateFormatter.day(LocalDate.parse(outboxEvent.fact("due"))))
                .with("grounds", outboxEvent.fact("grounds"))
                .with("body", bodies.get(body).name())
                .with(
                        "initiative",
                        initiative
                                .flatMap(initiatives::find)
                                .map(Initiative::name)
                                .orElse(null)));
    }
}
