package org.hito.council.minutes.draft;

import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.body.Seat;
import org.hito.council.minutes.CanonicalMinutesText;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAuditWriter;
import org.hito.council.minutes.MinutesDrafted;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.text.FilledSeatHistory;
import org.hito.council.minutes.text.MinutesFormatter;
import org.hito.council.minutes.text.MinutesSourceLoader;
import org.hito.council.minutes.text.MinutesSources;
import org.hito.council.minutes.text.SessionMinutes;
import org.hito.council.session.Session;
import org.hito.council.session.SessionReader;
import org.hito.council.session.SessionSeat;
import org.hito.council.session.attendance.AttendanceConsistencyCheck;
import org.hito.council.session.proceedings.SessionClosed;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.MessageSource;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Generates the minutes of a session in the transaction that closes it, so that no session lacks minutes and no number is
 * skipped.
 */
@Component
public class DraftMinutes {

    public static final Locale SPANISH = Locale.forLanguageTag("es");

    private final SessionReader sessions;
    private final MinutesSourceLoader minutesSourceLoader;
    private final MinutesTable table;
    private final CanonicalMinutesText canonical;
    private final MinutesAuditWriter auditLog;
    private final Bodies bodies;
    private final FilledSeatHistory seatHistory;
    private final MessageSource texts;
    private final CommunityCalendar calendar;
    private final ApplicationEventPublisher events;
    private final Clock clock;

    DraftMinutes(
            SessionReader sessions,
            MinutesSourceLoader minutesSourceLoader,
            MinutesTable table,
            CanonicalMinutesText canonical,
            MinutesAuditWriter auditLog,
            Bodies bodies,
            FilledSeatHistory seatHistory,
            MessageSource texts,
            CommunityCalendar calendar,
            ApplicationEventPublisher events,
            Clock clock) {
        this.sessions = sessions;
        this.minutesSourceLoader = minutesSourceLoader;
        this.table = table;
        this.canonical = canonical;
        this.auditLog = auditLog;
        this.bodies = bodies;
        this.seatHistory = seatHistory;
        this.texts = texts;
        this.calendar = calendar;
        this.events = events;
        this.clock = clock;
    }

    @EventListener
    @Transactional(propagation = Propagation.MANDATORY)
    public void on(SessionClosed event) {
        Session session = sessions.of(event.session());
        MinutesSources sources = minutesSourceLoader.of(session);
        int number = table.nextNumber(session.body());
        MinutesText spanish = write(sources, number, SPANISH);
        MinutesText english = write(sources, number, Locale.ENGLISH);
        Minutes minutes = new Minutes(
                UUID.randomUUID(),
                session.body(),
                number,
                session.id(),
                null,
                null,
                session.chairSigner().orElseGet(() -> presided(session)),
                session.secretarySigner(),
                Objects.requireNonNull(session.started()),
                spanish,
                english,
                canonical.digest(spanish),
                now(),
                MinutesStatus.DRAFT,
                null,
                List.of(),
                List.of(),
                null);
        table.add(minutes);
        auditLog.drafted(minutes, canonical.digest(english));
        events.publishEvent(new MinutesDrafted(minutes.id(), minutes.body()));
    }

    /** Generates the text again after the attendance was corrected. */
    CanonicalMinutesText.Bilingual rewrite(UUID id, int number) {
        Session session = sessions.of(id);
        MinutesSources sources = minutesSourceLoader.of(session);
        sources.rounds().values().forEach(it -> AttendanceConsistencyCheck.recount(it, session.seats()));
        return bilingual(sources, number);
    }

    /** Generates the text again with the attendance as it is. */
    public CanonicalMinutesText.Bilingual regenerate(UUID session, int number) {
        return bilingual(minutesSourceLoader.of(sessions.of(session)), number);
    }

    private CanonicalMinutesText.Bilingual bilingual(MinutesSources sources, int number) {
        return new CanonicalMinutesText.Bilingual(
                write(sources, number, SPANISH), write(sources, number, Locale.ENGLISH));
    }

    /** Lets the officers of a corrected session sign its draft. */
    void updateSigners(Minutes minutes, UUID id) {
        Session session = sessions.of(id);
        UUID chair = session.chairSigner().orElse(minutes.chair());
        UUID secretary = session.secretarySigner();
        if (!chair.equals(minutes.chair()) || !secretary.equals(minutes.secretary())) {
            table.changeSigners(minutes.id(), chair, secretary);
            auditLog.signersChanged(minutes, chair, secretary);
        }
    }

    private MinutesText write(MinutesSources sources, int number, Locale language) {
        return new SessionMinutes(sources, new MinutesFormatter(texts, language, calendar, sources.names()))
                .write(number);
    }

    /** Returns the person who presided or, if nobody did, the holder of the chair, the first member, or else one who has left. */
    private UUID presided(Session session) {
        return session.seats().stream()
                .filter(it -> it.position() == Position.CHAIR)
                .map(DraftMinutes::occupant)
                .filter(Objects::nonNull)
                .findFirst()
                .or(() -> Stream.concat(
                                bodies.seats(session.body()).stream()
                                        .sorted(Comparator.comparing(it -> it.position() != Position.CHAIR))
                                        .map(Seat::holder)
                                        .filter(Objects::nonNull),
                                seatHistory.everyHolder(session))
                        .filter(it -> !it.equals(session.secretarySigner()))
                        .findFirst())
                .orElseThrow(() -> new StateConflict("problem.minutes-without-chair"));
    }

    private static @Nullable UUID occupant(SessionSeat seat) {
        return seat.person() == null ? seat.holder() : seat.person();
    }

    private Instant now() {
        return clock.instant();
    }
}
