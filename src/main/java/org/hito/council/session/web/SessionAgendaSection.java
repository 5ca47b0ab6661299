package org.hito.council.session.web;

import java.util.List;
import org.hito.council.body.Bodies;
import org.hito.council.round.lifecycle.SetDeadline;
import org.hito.council.round.matter.MatterLinks;
import org.hito.council.session.AgendaStatus;
import org.hito.council.session.Session;
import org.hito.council.session.agenda.DisputeAgendas;
import org.hito.council.session.agenda.EarlierActionItems;
import org.hito.council.session.agenda.MinutesAwaitingApproval;
import org.hito.council.session.agenda.NoticePeriod;
import org.hito.council.session.proposal.ProposeForAgenda;
import org.hito.council.session.proposal.WaitingMatters;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds to a session's page what is needed to prepare its agenda: waiting items, earlier agreements and deadlines. */
@Component
class SessionAgendaSection {

    private final ProposeForAgenda propose;
    private final MinutesAwaitingApproval minutesAwaitingApproval;
    private final NoticePeriod noticePeriod;
    private final Bodies bodies;
    private final EarlierActionItems earlierActionItems;
    private final SetDeadline deadline;
    private final WaitingMatters matters;
    private final MatterLinks links;
    private final DisputeAgendas disputes;

    SessionAgendaSection(
            ProposeForAgenda propose,
            MinutesAwaitingApproval minutesAwaitingApproval,
            NoticePeriod noticePeriod,
            Bodies bodies,
            EarlierActionItems earlierActionItems,
            SetDeadline deadline,
            WaitingMatters matters,
            MatterLinks links,
            DisputeAgendas disputes) {
        this.propose = propose;
        this.minutesAwaitingApproval = minutesAwaitingApproval;
        this.noticePeriod = noticePeriod;
        this.bodies = bodies;
        this.earlierActionItems = earlierActionItems;
        this.deadline = deadline;
        this.matters = matters;
        this.links = links;
        this.disputes = disputes;
    }

    void addTo(Model model, Session session, SessionView meeting) {
        if (meeting.may("add")) {
            ProposeForAgenda.AgendaCandidates agenda = propose.candidates(session.body());
            model.addAttribute("waiting", agenda.waiting());
            model.addAttribute("stopsVote", matters.warnings(session.body()));
            model.addAttribute("proposed", agenda.proposed());
            model.addAttribute("disputes", disputes.of(session.body()));
            model.addAttribute("lastMinutes", minutesAwaitingApproval.of(session.body()));
            model.addAttribute(
                    "late", noticePeriod.isLate(bodies.get(session.body()).rule(), session.planned()));
        }
        if (session.status().upcomingOrRunning()) {
            model.addAttribute(
                    "lastClosing", deadline.latest(bodies.get(session.body()).rule()));
        }
        model.addAttribute(
                "withSlides",
                meeting.agenda().stream()
                        .filter(it -> !it.heard() && !it.papersClosed() && it.status() != AgendaStatus.LEFT_OUT)
                        .filter(it ->
                                links.seesMattersOf(session.point(it.number()).initiative(), session.body()))
                        .map(SessionView.PointView::item)
                        .toList());
        model.addAttribute("agreed", session.status().upcomingOrRunning() ? earlierActionItems.of(session) : List.of());
    }
}
