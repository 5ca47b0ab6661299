package org.hito.notification;

import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesApproved;
import org.hito.council.minutes.MinutesDrafted;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.SignsAs;
import org.hito.council.minutes.comment.DraftReaders;
import org.hito.council.minutes.comment.DraftShared;
import org.hito.council.minutes.comment.EndedCommentPeriods;
import org.hito.platform.i18n.DateFormatter;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Notifies people when minutes await members' comments, the presiding member's approval, or signatures. */
@Component
class MinutesNotification implements NotificationKind {

    private static final String UNTIL = "commentsUntil";

    private final Outbox outbox;
    private final MinutesList minutes;
    private final DraftReaders readers;
    private final EndedCommentPeriods endedCommentPeriods;
    private final DateFormatter dateFormatter;

    MinutesNotification(
            Outbox outbox,
            MinutesList minutes,
            DraftReaders readers,
            EndedCommentPeriods endedCommentPeriods,
            DateFormatter dateFormatter) {
        this.outbox = outbox;
        this.minutes = minutes;
        this.readers = readers;
        this.endedCommentPeriods = endedCommentPeriods;
        this.dateFormatter = dateFormatter;
    }

    @Override
    public String name() {
        return "MINUTES";
    }

    @Override
    public int order() {
        return 70;
    }

    @EventListener
    void on(MinutesDrafted event) {
        outbox.put(this, event.minutes().toString(), Map.of("awaits", MinutesStatus.DRAFT.name()));
    }

    @EventListener
    void on(MinutesApproved event) {
        outbox.put(this, event.minutes().toString(), Map.of("awaits", MinutesStatus.APPROVED.name()));
    }

    @EventListener
    void on(DraftShared event) {
        outbox.put(
                this,
                event.minutes().toString(),
                Map.of(
                        "awaits",
                        MinutesStatus.DRAFT.name(),
                        UNTIL,
                        event.until().toString()));
    }

    /** After the deadline for comments, the draft awaits approval again. */
    @Override
    public void remind() {
        endedCommentPeriods
                .all()
                .forEach(it -> outbox.put(
                        this,
                        it.minutes().toString(),
                        Map.of("awaits", MinutesStatus.DRAFT.name()),
                        name() + " " + it.minutes() + " " + it.until()));
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        return minutes.find(UUID.fromString(outboxEvent.subject()))
                .filter(it -> it.status().name().equals(outboxEvent.fact("awaits")))
                .map(it -> outboxEvent.facts().containsKey(UNTIL) ? shared(it, outboxEvent.fact(UNTIL)) : content(it));
    }

    private NotificationContent shared(Minutes minutes, String until) {
        MinutesText text = minutes.in(LocaleContextHolder.getLocale().getLanguage());
        return NotificationContent.of(
                        readers.of(minutes), "notification.minutes-comment", "/minutes/" + minutes.id() + "/draft")
                .with("title", text.title())
                .with("body", text.body())
                .with(UNTIL, dateFormatter.day(LocalDate.parse(until)));
    }

    static NotificationContent content(Minutes minutes) {
        boolean draft = minutes.status() == MinutesStatus.DRAFT;
        MinutesText text = minutes.in(LocaleContextHolder.getLocale().getLanguage());
        return NotificationContent.of(
                        draft ? Set.of(minutes.chair()) : unsigned(minutes),
                        draft ? "notification.minutes-approve" : "notification.minutes-sign",
                        "/minutes/" + minutes.id())
                .with("title", text.title())
                .with("body", text.body());
    }

    private static Set<UUID> unsigned(Minutes minutes) {
        return Stream.of(SignsAs.values())
                .filter(it -> minutes.signature(it).isEmpty())
                .map(it -> it == SignsAs.CHAIR ? minutes.chair() : minutes.secretary())
                .collect(Collectors.toSet());
    }
}
