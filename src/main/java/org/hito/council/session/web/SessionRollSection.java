package org.hito.council.session.web;

import java.time.Clock;
import java.util.TreeMap;
import org.hito.council.session.AttendanceChoice;
import org.hito.council.session.Session;
import org.hito.council.session.SessionStatus;
import org.hito.council.session.attendance.TakeAttendance;
import org.hito.council.session.officer.SessionOfficers;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the choices of the forms for attendance and officers to a session's page. */
@Component
class SessionRollSection {

    private final TakeAttendance attendance;
    private final SessionOfficers officers;
    private final Clock clock;

    SessionRollSection(TakeAttendance attendance, SessionOfficers officers, Clock clock) {
        this.attendance = attendance;
        this.officers = officers;
        this.clock = clock;
    }

    void addTo(Model model, Session session, SessionView meeting) {
        model.addAttribute("early", session.status() == SessionStatus.CONVENED && session.isEarly(clock.instant()));
        if (meeting.may("officers")) {
            model.addAttribute("candidates", new TreeMap<>(officers.candidates(session, attendance.seats(session))));
        }
        model.addAttribute("modes", AttendanceChoice.values());
    }
}
