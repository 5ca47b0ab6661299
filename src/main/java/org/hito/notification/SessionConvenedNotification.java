package org.hito.notification;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.body.Seat;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.round.insession.AgendaVoteTransfers;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionOfTask;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.agenda.SessionAgendaChanged;
import org.hito.council.session.convening.SessionCancelled;
import org.hito.council.session.convening.SessionConvened;
import org.hito.council.session.convening.SessionMoved;
import org.hito.council.session.convening.SessionRelocated;
import org.hito.platform.i18n.DateFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Notifies a council's members that a meeting was convened, changed or cancelled, with a calendar file attached. */
@Component
class SessionConvenedNotification implements NotificationKind {

    private static final String CHANGED = "changed";
    private static final String RELOCATED = "relocated";
    private static final String MOVED_FROM = "movedFrom";

    private final Outbox outbox;
    private final SessionOfTask sessions;
    private final SessionCalendar calendar;
    private final Bodies bodies;
    private final AgendaVoteTransfers voteTransfers;
    private final ItemTitles titles;
    private final DateFormatter dateFormatter;
    private final MessageSource texts;
    private final SessionAccess access;

    SessionConvenedNotification(
            Outbox outbox,
            SessionOfTask sessions,
            SessionCalendar calendar,
            Bodies bodies,
            AgendaVoteTransfers voteTransfers,
            ItemTitles titles,
            DateFormatter dateFormatter,
            MessageSource texts,
            SessionAccess access) {
        this.outbox = outbox;
        this.sessions = sessions;
        this.calendar = calendar;
        this.bodies = bodies;
        this.voteTransfers = voteTransfers;
        this.titles = titles;
        this.dateFormatter = dateFormatter;
        this.texts = texts;
        this.access = access;
    }

    @Override
    public String name() {
        return "SESSION_CONVENED";
    }

    @Override
    public int order() {
        return 55;
    }

    @EventListener
    void on(SessionConvened event) {
        outbox.put(this, event.session().toString(), Map.of("status", SessionStatus.CONVENED.name()));
    }

    @EventListener
    void on(SessionAgendaChanged event) {
        outbox.put(this, event.session().toString(), Map.of("status", SessionStatus.CONVENED.name(), CHANGED, "yes"));
    }

    @EventListener
    void on(SessionMoved event) {
        outbox.put(
                this,
                event.session().toString(),
                Map.of(
                        "status",
                        SessionStatus.CONVENED.name(),
                        MOVED_FROM,
                        event.from().toString()));
    }

    @EventListener
    void on(SessionRelocated event) {
        outbox.put(
                this,
                event.session().toString(),
                Map.of("status", event.status().name(), RELOCATED, "yes"));
    }

    @EventListener
    void on(SessionCancelled event) {
        outbox.put(this, event.session().toString(), Map.of("status", SessionStatus.CANCELLED.name()));
    }

    /** Empty if the session ended or was cancelled before the mail was written. */
    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        Session session = sessions.get(UUID.fromString(outboxEvent.subject()));
        if (!session.status().name().equals(outboxEvent.fact("status"))) {
            return Optional.empty();
        }
        Body body = bodies.get(session.body());
        boolean cancelled = session.status() == SessionStatus.CANCELLED;
        NotificationContent notificationContent = NotificationContent.of(
                        members(session, body),
                        text(cancelled, outboxEvent.facts().keySet()),
                        SessionCalendar.invitationPath(session.id()))
                .with("body", body.name())
                .with("when", dateFormatter.moment(session.planned()))
                .with("before", before(outboxEvent))
                .with("place", session.place())
                .with(calendar.entry(session));
        return Optional.of(
                cancelled
                        ? notificationContent
                        : notificationContent.with(new NotificationContent.Agenda(
                                titles(session), SessionCalendar.path(session) + "/pack.pdf")));
    }

    private static String text(boolean cancelled, Set<String> facts) {
        if (cancelled) {
            return "notification.session-cancelled";
        }
        if (facts.contains(RELOCATED)) {
            return "notification.session-relocated";
        }
        if (facts.contains(MOVED_FROM)) {
            return "notification.session-moved";
        }
        return facts.contains(CHANGED) ? "notification.session-changed" : "notification.session-convened";
    }

    private @Nullable String before(OutboxEvent outboxEvent) {
        String from = outboxEvent.facts().get(MOVED_FROM);
        return from == null ? null : dateFormatter.moment(Instant.parse(from));
    }

    private List<String> titles(Session session) {
        Map<UUID, Item> itemsById =
                voteTransfers
                        .all(session.agenda().stream().map(AgendaPoint::item).toList())
                        .stream()
                        .collect(Collectors.toMap(Item::id, Function.identity()));
        return session.agenda().stream()
                .filter(it -> it.status() != AgendaStatus.LEFT_OUT)
                .map(it -> it.place() + ". " + agendaLine(titles.say(it.title()), itemsById.get(it.item())))
                .toList();
    }

    /** The matter's title, with the candidates if it is an election. */
    private String agendaLine(String title, @Nullable Item item) {
        String line = item != null && item.secret()
                ? texts.getMessage("council.secret.title", new Object[] {title}, LocaleContextHolder.getLocale())
                : title;
        return item == null || item.options().isEmpty() ? line : line + ": " + String.join(", ", item.options());
    }

    private Set<UUID> members(Session session, Body body) {
        Set<UUID> all = new HashSet<>(access.organisers(session));
        for (Seat seat : bodies.seats(session.body())) {
            Seat.Substitute substitute = seat.substitute();
            Stream.of(
                            Optional.ofNullable(seat.holder()),
                            Optional.ofNullable(substitute)
                                    .filter(it -> body.rule().substitutes())
                                    .map(Seat.Substitute::person))
                    .flatMap(Optional::stream)
                    .forEach(all::add);
        }
        return all;
    }
}
