package org.hito.notification;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.organisation.enrolment.EnrolmentDecided;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Notifies the team member who proposed enrolling a firm in an initiative that the director has accepted or declined
 * it. A person who has left the team is not notified.
 */
@Component
class EnrolmentNotification implements NotificationKind {

    private final Outbox outbox;
    private final RecipientResolver recipientResolver;
    private final Initiatives initiatives;

    EnrolmentNotification(Outbox outbox, RecipientResolver recipientResolver, Initiatives initiatives) {
        this.outbox = outbox;
        this.recipientResolver = recipientResolver;
        this.initiatives = initiatives;
    }

    @Override
    public String name() {
        return "ENROLMENT";
    }

    @Override
    public int order() {
        return 80;
    }

    @EventListener
    void on(EnrolmentDecided event) {
        Map<String, String> facts = new HashMap<>(Map.of(
                "what", event.enrolled() ? "enrolled" : "declined",
                "firm", event.firm(),
                "proposer", event.requestedBy().toString(),
                "initiative", event.initiative().toString()));
        if (event.grounds() != null) {
            facts.put("grounds", event.grounds());
        }
        outbox.put(this, event.enrolment().toString(), facts);
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        UUID initiative = UUID.fromString(outboxEvent.fact("initiative"));
        UUID proposer = UUID.fromString(outboxEvent.fact("proposer"));
        return recipientResolver.team(initiative).contains(proposer)
                ? Optional.of(NotificationContent.of(
                                Set.of(proposer),
                                "notification.enrolment-" + outboxEvent.fact("what"),
                                "/initiatives/" + initiative + "/enrolments")
                        .with("firm", outboxEvent.fact("firm"))
                        .with("grounds", outboxEvent.facts().get("grounds"))
                        .with(
                                "initiative",
                                initiatives
                                        .find(initiative)
                                        .map(Initiative::name)
                                        .orElse(null)))
                : Optional.empty();
    }
}
