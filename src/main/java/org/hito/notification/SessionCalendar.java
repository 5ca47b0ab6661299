package org.hito.notification;

import java.time.Clock;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.Bodies;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.SessionStatus;
import org.hito.platform.community.PublicUrl;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Converts a council meeting into an iCalendar entry for its members' calendars. */
@Component
public class SessionCalendar {

    private final Bodies bodies;
    private final NotificationSettings settings;
    private final PublicUrl publicUrl;
    private final MessageSource texts;
    private final Clock clock;

    SessionCalendar(
            Bodies bodies, NotificationSettings settings, PublicUrl publicUrl, MessageSource texts, Clock clock) {
        this.bodies = bodies;
        this.settings = settings;
        this.publicUrl = publicUrl;
        this.texts = texts;
        this.clock = clock;
    }

    /** The iCalendar file. That of a cancelled session removes the entry. */
    public String file(Session session) {
        return CalendarFile.published(entry(session));
    }

    /** The entry keeps its UID through all changes of the session. */
    CalendarEntry entry(Session session) {
        boolean cancelled = session.status() == SessionStatus.CANCELLED;
        String body = bodies.get(session.body()).nameAt(session.ended());
        return new CalendarEntry(
                session.id() + "@hito",
                session.revision() + (cancelled ? 1 : 0),
                texts.getMessage("notification.session.calendar", new Object[] {body}, LocaleContextHolder.getLocale()),
                agenda(session),
                session.place(),
                session.planned(),
                session.plannedEnd(),
                clock.instant(),
                publicUrl.forResponse(path(session)),
                cancelled,
                new CalendarEntry.Party(body, settings.address()));
    }

    static String path(Session session) {
        return "/sessions/" + session.id();
    }

    static String agenda(Session session) {
        return session.agenda().stream()
                .filter(it -> session.status() != SessionStatus.CONVENED || it.status() != AgendaStatus.LEFT_OUT)
                .map(it -> it.place() + ". " + it.title())
                .collect(Collectors.joining("\n"));
    }

    /** Opens the ballot if the reader's vote is awaited, and the session otherwise. */
    public static String invitationPath(UUID session) {
        return "/sessions/" + session + "?vote=true";
    }
}
