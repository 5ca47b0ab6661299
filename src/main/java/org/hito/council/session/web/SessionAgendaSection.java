package org.hito.council.session.web;

import java.util.List;
import org.hito.council.body.Bodies;
import org.hito.council.round.SetDeadline;
import org.hito.council.session.AgreedBefore;
import org.hito.council.session.LastMinutes;
import org.hito.council.session.NoticePeriod;
import org.hito.council.session.ProposeForAgenda;
import org.hito.council.session.Session;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds to a session's page what is needed to prepare its agenda: waiting items, earlier agreements and deadlines. */
@Component
class SessionAgendaSection {

    private final ProposeForAgenda propose;
    private final LastMinutes lastMinutes;
    private final NoticePeriod noticePeriod;
    private final Bodies bodies;
    private final AgreedBefore agreed;
    private final SetDeadline deadline;

    SessionAgendaSection(
            ProposeForAgenda propose,
            LastMinutes lastMinutes,
            NoticePeriod noticePeriod,
            Bodies bodies,
            AgreedBefore agreed,
            SetDeadline deadline) {
        this.propose = propose;
        this.lastMinutes = lastMinutes;
        this.noticePeriod = noticePeriod;
        this.bodies = bodies;
        this.agreed = agreed;
        this.deadline = deadline;
    }

    void addTo(Model model, Session session, SessionView meeting) {
        if (meeting.may("add")) {
            ProposeForAgenda.Standing agenda = propose.standing(session.body());
            model.addAttribute("waiting", agenda.waiting());
            model.addAttribute("proposed", agenda.proposed());
            model.addAttribute("lastMinutes", lastMinutes.of(session.body()));
            model.addAttribute(
                    "late", noticePeriod.isLate(bodies.get(session.body()).rule(), session.planned()));
        }
        if (session.status().ahead()) {
            model.addAttribute(
                    "lastClosing", deadline.latest(bodies.get(session.body()).rule()));
        }
        model.addAttribute("agreed", session.status().ahead() ? agreed.of(session) : List.of());
    }
}
