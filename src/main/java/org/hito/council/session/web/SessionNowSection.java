package org.hito.council.session.web;

import java.util.Optional;
import org.hito.council.body.Bodies;
import org.hito.council.session.AgendaPoint;
import org.hito.council.session.ProjectionTable;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.projection.ProjectorPanels;
import org.hito.platform.AsOfTime;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the part of a session's page that follows the session: the current item, the latest result and the projector. */
@Component
class SessionNowSection {

    private final SessionAccess access;
    private final Bodies bodies;
    private final ProjectionTable projection;
    private final ProjectorPanels panels;

    SessionNowSection(SessionAccess access, Bodies bodies, ProjectionTable projection, ProjectorPanels panels) {
        this.access = access;
        this.bodies = bodies;
        this.projection = projection;
        this.panels = panels;
    }

    /** Returns a fingerprint that changes whenever the rest of the page does. */
    String addTo(Model model, Session session, SessionView meeting) {
        Optional<AgendaPoint> shown = AsOfTime.read() == null ? projection.shown(session) : Optional.empty();
        ProjectorPanels.Panel panel = AsOfTime.read() == null ? panels.of(access.context(session), shown) : null;
        String state = meeting.state() + (panel == null ? "" : panel.state());
        model.addAttribute("meeting", meeting);
        model.addAttribute("state", state);
        model.addAttribute("projector", panel);
        model.addAttribute(
                "latestResult",
                shown.filter(it -> it.round() != null && !it.open())
                        .flatMap(point -> meeting.agenda().stream()
                                .filter(it -> it.number() == point.number())
                                .findFirst())
                        .orElse(null));
        model.addAttribute("advisory", bodies.get(session.body()).advisory());
        return state;
    }
}
