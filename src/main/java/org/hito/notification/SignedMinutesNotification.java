package org.hito.notification;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.comment.DraftReaders;
import org.hito.council.minutes.pdf.MinutesExtracts;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.signing.MinutesSigned;
import org.hito.initiative.Initiatives;
import org.springframework.context.event.EventListener;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Mails the signed minutes of a council meeting to the council's members. The team of each initiative that was
 * discussed gets the extract that concerns it.
 */
@Component
class SignedMinutesNotification implements NotificationKind {

    private static final String INITIATIVE = "initiative";
    private static final String OFFICIAL_LANGUAGE = "es";

    private final Outbox outbox;
    private final MinutesList list;
    private final MinutesPdf minutesPdf;
    private final MinutesExtracts extracts;
    private final DraftReaders draftReaders;
    private final RecipientResolver recipientResolver;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final MinutesAccess access;

    SignedMinutesNotification(
            Outbox outbox,
            MinutesList list,
            MinutesPdf minutesPdf,
            MinutesExtracts extracts,
            DraftReaders draftReaders,
            RecipientResolver recipientResolver,
            Bodies bodies,
            Initiatives initiatives,
            MinutesAccess access) {
        this.access = access;
        this.outbox = outbox;
        this.list = list;
        this.minutesPdf = minutesPdf;
        this.extracts = extracts;
        this.draftReaders = draftReaders;
        this.recipientResolver = recipientResolver;
        this.bodies = bodies;
        this.initiatives = initiatives;
    }

    @Override
    public String name() {
        return "MINUTES_SIGNED";
    }

    @Override
    public int order() {
        return 71;
    }

    @EventListener
    void on(MinutesSigned event) {
        String id = event.minutes().toString();
        outbox.putForEveryone(this, id, Map.of());
        extracts.initiatives(list.find(event.minutes()).orElseThrow())
                .forEach(it -> outbox.putForEveryone(this, id, Map.of(INITIATIVE, it.toString())));
    }

    @Override
    public Optional<NotificationContent> news(OutboxEvent outboxEvent) {
        return minutes(outboxEvent).map(it -> news(it, outboxEvent));
    }

    /** A recipient who has left the body or the team since the mail was written gets no file. */
    @Override
    public List<Attachment> attachments(OutboxEvent outboxEvent, UUID recipient) {
        return minutes(outboxEvent)
                .filter(it -> news(it, outboxEvent).readers().contains(recipient))
                .map(minutes -> initiative(outboxEvent)
                        .map(it -> extracts.print(minutes, it, OFFICIAL_LANGUAGE))
                        .orElseGet(() -> minutesPdf.file(minutes, OFFICIAL_LANGUAGE, recipient)))
                .map(it -> List.of(new Attachment(it.name(), it.content())))
                .orElse(List.of());
    }

    private NotificationContent news(Minutes minutes, OutboxEvent outboxEvent) {
        MinutesText text = minutes.in(LocaleContextHolder.getLocale().getLanguage());
        return initiative(outboxEvent)
                .map(it -> extract(minutes, it))
                .orElseGet(() -> NotificationContent.of(
                        recipients(minutes), "notification.minutes-signed", "/minutes/" + minutes.id()))
                .with("title", text.title())
                .with("body", text.body());
    }

    /** Those who get the whole minutes need no extract. */
    private NotificationContent extract(Minutes minutes, UUID initiative) {
        Set<UUID> team = new HashSet<>(extracts.recipients(minutes, initiative));
        team.removeAll(recipients(minutes));
        return NotificationContent.of(
                        team, "notification.minutes-extract", "/minutes/" + minutes.id() + "/extracts/" + initiative)
                .with(INITIATIVE, initiatives.get(initiative).name());
    }

    private Set<UUID> recipients(Minutes minutes) {
        Set<UUID> all = new HashSet<>(draftReaders.of(minutes));
        all.add(minutes.chair());
        all.add(minutes.secretary());
        Body body = bodies.get(minutes.body());
        if (body.advisory() && body.initiative() != null) {
            all.addAll(recipientResolver.team(body.initiative()));
        }
        all.removeIf(it -> access.isWithheld(minutes, it));
        return all;
    }

    private Optional<Minutes> minutes(OutboxEvent outboxEvent) {
        return list.find(UUID.fromString(outboxEvent.subject()));
    }

    private static Optional<UUID> initiative(OutboxEvent outboxEvent) {
        return Optional.ofNullable(outboxEvent.facts().get(INITIATIVE)).map(UUID::fromString);
    }
}
