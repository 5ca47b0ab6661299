package org.hito.notification;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundClosed;
import org.hito.council.round.SessionLookup;
import org.hito.council.round.lifecycle.RoundAdjourned;
import org.hito.council.round.lifecycle.RoundLapsed;
import org.hito.council.round.matter.RoundRecalled;
import org.hito.council.rule.Outcome;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Notifies a council's members and the initiative's team when a voting round is decided, adjourned, recalled or lapses. */
@Component
class RoundClosedNotification implements NotificationKind {

    private static final String RECALLED = "recalled";

    private final Outbox outbox;
    private final RoundNotificationContent rounds;
    private final RecipientResolver recipientResolver;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final SessionLookup sessionLookup;
    private final RoundAccess access;

    RoundClosedNotification(
            Outbox outbox,
            RoundNotificationContent rounds,
            RecipientResolver recipientResolver,
            DateFormatter dateFormatter,
            MessageSource texts,
            SessionLookup sessionLookup,
            RoundAccess access) {
        this.outbox = outbox;
        this.rounds = rounds;
        this.recipientResolver = recipientResolver;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.sessionLookup = sessionLookup;
        this.access = access;
    }

    @Override
    public String name() {
        return "ROUND_CLOSED";
    }

    @Override
    public int order() {
        return 40;
    }

    @EventListener
    void on(RoundClosed event) {
        put(event.round(), event.item().id());
    }

    @EventListener
    void on(RoundLapsed event) {
        put(event.round(), event.item());
    }

    @EventListener
    void on(RoundAdjourned event) {
        put(event.round(), event.item());
    }

    @EventListener
    void on(RoundRecalled event) {
        outbox.put(this, event.round().toString(), Map.of("item", event.item().toString(), RECALLED, "true"));
    }

    private void put(UUID round, UUID item) {
        outbox.put(this, round.toString(), Map.of("item", item.toString()));
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        return rounds.find(UUID.fromString(outboxEvent.fact("item")), UUID.fromString(outboxEvent.subject()))
                .flatMap(it -> outboxEvent.facts().containsKey(RECALLED) ? recallOf(it) : contentOf(it));
    }

    private Optional<NotificationContent> recallOf(Round round) {
        return round.call().inSession()
                ? Optional.empty()
                : Optional.of(rounds.of(round, RecipientResolver.voters(round), "notification.round-recalled"));
    }

    private Optional<NotificationContent> contentOf(Round round) {
        if (round.held() && round.end().movedToSession()) {
            String text = round.secret() ? "notification.secret-round-postponed" : "notification.round-postponed";
            return Optional.of(rounds.of(round, RecipientResolver.voters(round), text));
        }
        // Members attended the session and get its minutes, so they need no mail.
        Set<UUID> members = RecipientResolver.roll(round);
        Set<UUID> concerned = new HashSet<>(round.call().inSession() ? Set.of() : members);
        if (round.item().initiative() != null) {
            concerned.addAll(recipientResolver.team(round.item().initiative()));
        }
        if (access.isSubmittingAdministrator(round.item(), round.item().submitter())) {
            concerned.add(round.item().submitter());
        }
        if (round.call().inSession()) {
            concerned.removeAll(members);
        }
        Outcome outcome = round.end().outcome();
        if (outcome != null && round.item().aboutRequest()) {
            // The requester gets the request's own mail, which names the outcome as its pages do.
            concerned.remove(round.item().submitter());
        }
        return switch (round.end().status().displayed(round.end().by())) {
            case CLOSED ->
                Optional.of(rounds.of(round, concerned, "notification.round-decided")
                        .with("outcome", outcomeLabel(outcome, round.item().aboutRequest()))
                        .with("conditions", conditions(round)));
            case LAPSED -> Optional.of(rounds.of(round, concerned, "notification.round-lapsed"));
            case HELD ->
                round.end().movedToSession()
                                || sessionLookup.isOnAgenda(round.item().id())
                        ? Optional.empty()
                        : Optional.of(rounds.of(round, concerned, "notification.round-adjourned")
                                .with(
                                        "until",
                                        round.end().until() == null
                                                ? null
                                                : dateFormatter.day(round.end().until())));
            case OPEN, WITHDRAWN -> Optional.empty();
        };
    }

    private @Nullable String outcomeLabel(@Nullable Outcome outcome, boolean ofRequest) {
        return outcome == null
                ? null
                : texts.getMessage("status." + outcome.badge(ofRequest), null, LocaleContextHolder.getLocale());
    }

    private static @Nullable String conditions(Round round) {
        int conditions = round.conditions().size();
        return conditions == 0 ? null : String.valueOf(conditions);
    }
}
