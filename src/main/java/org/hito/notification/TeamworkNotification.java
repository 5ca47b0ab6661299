package org.hito.notification;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiatives;
import org.hito.initiative.Team;
import org.hito.workflow.teamwork.ColleaguesAddressed;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Notifications of to-dos, mentions, team changes and a person's own requests. A person who leaves the team before the mail is written does not get
 * it.
 */
@Component
class TeamworkNotification implements NotificationKind {

    private final Outbox outbox;
    private final Team team;
    private final Initiatives initiatives;

    TeamworkNotification(Outbox outbox, Team team, Initiatives initiatives) {
        this.outbox = outbox;
        this.team = team;
        this.initiatives = initiatives;
    }

    @Override
    public String name() {
        return "TEAMWORK";
    }

    @Override
    public int order() {
        return 95;
    }

    @EventListener
    void on(ColleaguesAddressed event) {
        Map<String, String> facts = new HashMap<>(Map.of(
                "event",
                event.event(),
                "initiative",
                event.initiative().toString(),
                "to",
                event.recipients().stream().map(UUID::toString).collect(Collectors.joining(",")),
                "sender",
                event.sender(),
                "path",
                event.path()));
        Map.of("title", event.title(), "asked", event.asked(), "remarks", event.remarks())
                .forEach((name, text) -> {
                    facts.put(name, MailRenderer.withLocale(NotificationPreference.SPANISH, text));
                    facts.put(name + ".en", MailRenderer.withLocale(Locale.ENGLISH, text));
                });
        outbox.put(this, UUID.randomUUID().toString(), facts);
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        UUID initiative = UUID.fromString(outboxEvent.fact("initiative"));
        Set<UUID> readers = Stream.of(outboxEvent.fact("to").split(","))
                .map(UUID::fromString)
                .filter(it -> team.has(initiative, it))
                .collect(Collectors.toSet());
        return Optional.of(
                NotificationContent.of(readers, "notification." + outboxEvent.fact("event"), outboxEvent.fact("path"))
                        .with("sender", outboxEvent.fact("sender"))
                        .with("title", translated(outboxEvent, "title"))
                        .with("remarks", unlessEmpty(outboxEvent, "remarks"))
                        .with("asked", unlessEmpty(outboxEvent, "asked"))
                        .with("initiative", initiatives.get(initiative).name()));
    }

    private static @Nullable String unlessEmpty(OutboxEvent event, String fact) {
        return Optional.ofNullable(translated(event, fact))
                .filter(it -> !it.isEmpty())
                .orElse(null);
    }

    private static @Nullable String translated(OutboxEvent event, String fact) {
        return event.facts()
                .getOrDefault(
                        fact + "." + LocaleContextHolder.getLocale().getLanguage(),
                        event.facts().get(fact));
    }
}
