package org.hito.notification;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.identity.Role;
import org.hito.identity.token.Tokens;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.scheduling.JobItem;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.OnTheHour;
import org.hito.workflow.task.pending.InAppNotifications;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Warns once that an API token will expire: its owner, or the administrators if it belongs to a service account. */
@Component
class TokenExpiryNotification implements NotificationKind {

    private static final String NOTICE = "token.expiring";

    private final Tokens tokens;
    private final People people;
    private final Outbox outbox;
    private final InAppNotifications inAppNotifications;
    private final DateFormatter dateFormatter;
    private final JobItems items;

    TokenExpiryNotification(
            Tokens tokens,
            People people,
            Outbox outbox,
            InAppNotifications inAppNotifications,
            DateFormatter dateFormatter,
            JobItems items) {
        this.tokens = tokens;
        this.people = people;
        this.outbox = outbox;
        this.inAppNotifications = inAppNotifications;
        this.dateFormatter = dateFormatter;
        this.items = items;
    }

    @Override
    public String name() {
        return "TOKEN";
    }

    @Override
    public int order() {
        return 200;
    }

    /** Does not use {@link #remind}, because the notification must also appear where no mail server is configured. */
    @OnTheHour
    void warn() {
        // An item is an owner, because the warnings of one transaction share a mail.
        items.forEach(
                "tokens",
                tokens.ownersOfExpiring(),
                it -> new JobItem(it, null),
                it -> tokens.claimExpiring(it).forEach(this::warn));
    }

    private void warn(Tokens.TokenSummary token) {
        String id = token.id().toString();
        inAppNotifications.putLatest(
                recipients(token).stream()
                        .map(it -> InAppNotifications.key("person", it))
                        .toList(),
                NOTICE,
                Map.of(
                        "token",
                        id,
                        "name",
                        token.label(),
                        "owner",
                        token.owner().name(),
                        "until",
                        token.expiresAt().toString()),
                path(token),
                token.expiresAt());
        outbox.putForEveryone(this, id, Map.of());
    }

    @EventListener
    void on(Tokens.ExpiringTokenRevoked event) {
        inAppNotifications.withdraw(NOTICE, null, Map.of("token", event.id().toString()));
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        return tokens.find(UUID.fromString(outboxEvent.subject()))
                .map(token -> NotificationContent.of(recipients(token), "notification.token", path(token))
                        .with("name", token.label())
                        .with("owner", token.owner().name())
                        .with("expiry", dateFormatter.moment(token.expiresAt())));
    }

    private Set<UUID> recipients(Tokens.TokenSummary token) {
        return token.owner().serviceAccount()
                ? people.withRole(Role.ADMINISTRATOR).stream()
                        .map(PersonView::id)
                        .collect(Collectors.toSet())
                : Set.of(token.owner().id());
    }

    private static String path(Tokens.TokenSummary token) {
        return (token.owner().serviceAccount() ? token.owner().page() : "/me/tokens") + "#token-" + token.id();
    }
}
