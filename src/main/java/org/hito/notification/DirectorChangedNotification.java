package org.hito.notification;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.team.DirectorChangeKind;
import org.hito.initiative.team.DirectorChanged;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Notifies people when an initiative is handed to an acting director or a successor, or back to its director. It goes
 * to the permanent director, the person who directed until now and the one who takes over.
 */
@Component
class DirectorChangedNotification implements NotificationKind {

    private final Outbox outbox;
    private final Initiatives initiatives;
    private final People people;
    private final DateFormatter dateFormatter;
    private final CurrentUser currentUser;

    DirectorChangedNotification(
            Outbox outbox,
            Initiatives initiatives,
            People people,
            DateFormatter dateFormatter,
            CurrentUser currentUser) {
        this.outbox = outbox;
        this.initiatives = initiatives;
        this.people = people;
        this.dateFormatter = dateFormatter;
        this.currentUser = currentUser;
    }

    @Override
    public String name() {
        return "DIRECTION";
    }

    @Override
    public int order() {
        return 85;
    }

    @EventListener
    void on(DirectorChanged event) {
        Map<String, String> facts = new HashMap<>(Map.of(
                "what", event.kind() == null ? "BACK" : event.kind().name(),
                "from", (event.kind() == null ? event.from() : event.director()).toString(),
                "directing", event.from().toString(),
                "to", event.to().toString()));
        if (event.until() != null) {
            facts.put("until", event.until().toString());
        }
        // Users are not notified of their own actions, but everyone should get this mail, so it is queued as the system
        // user.
        currentUser.as(ActingUser.PROCESS, () -> {
            outbox.put(this, event.initiative().toString(), facts);
            return event;
        });
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        UUID initiative = UUID.fromString(outboxEvent.subject());
        UUID from = UUID.fromString(outboxEvent.fact("from"));
        UUID to = UUID.fromString(outboxEvent.fact("to"));
        // Mails that an earlier release queued lack this fact.
        UUID directing = UUID.fromString(outboxEvent.facts().getOrDefault("directing", from.toString()));
        String what = outboxEvent.fact("what");
        // A director who has a successor may no longer see the initiative.
        String path = what.equals(DirectorChangeKind.SUCCESSOR.name())
                ? "/initiatives"
                : "/initiatives/" + initiative + "/direction";
        return Optional.of(NotificationContent.of(
                        Set.copyOf(List.of(from, directing, to)), "notification.direction-" + what, path)
                .with("from", name(from))
                .with("to", name(to))
                .with(
                        "lastDay",
                        Optional.ofNullable(outboxEvent.facts().get("until"))
                                .map(it -> dateFormatter.day(LocalDate.parse(it)))
                                .orElse(null))
                .with(
                        "initiative",
                        initiatives.find(initiative).map(Initiative::name).orElse(null)));
    }

    private String name(UUID person) {
        return people.find(person).map(PersonView::displayName).orElse("");
    }
}
