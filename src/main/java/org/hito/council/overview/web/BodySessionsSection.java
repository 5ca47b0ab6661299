package org.hito.council.overview.web;

import java.util.UUID;
import org.hito.council.agenda.SessionSchedule;
import org.hito.council.body.Bodies;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.web.MinutesViews;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionList;
import org.hito.platform.AsOfTime;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the sessions and minutes of a body to its page. */
@Component
class BodySessionsSection {

    private static final int SESSIONS = 10;
    private static final int MINUTES = 12;

    private final Bodies bodies;
    private final MinutesList minutes;
    private final MinutesViews minutesViews;
    private final SessionList sessions;
    private final SessionAccess sessionAccess;
    private final SessionSchedule schedule;

    BodySessionsSection(
            Bodies bodies,
            MinutesList minutes,
            MinutesViews minutesViews,
            SessionList sessions,
            SessionAccess sessionAccess,
            SessionSchedule schedule) {
        this.bodies = bodies;
        this.minutes = minutes;
        this.minutesViews = minutesViews;
        this.sessions = sessions;
        this.sessionAccess = sessionAccess;
        this.schedule = schedule;
    }

    void addTo(Model model, UUID body) {
        model.addAttribute(
                "sessions",
                sessions.page(new SessionList.Filter(body, null), null, SESSIONS)
                        .items());
        model.addAttribute("restrictedSessions", schedule.restricted(body));
        model.addAttribute("convenes", AsOfTime.read() == null && sessionAccess.convenes(bodies.get(body)));
        model.addAttribute(
                "minutes",
                minutes.page(new MinutesList.Filter(body, null, null), null, MINUTES)
                        .with(minutesViews::lines));
    }
}
