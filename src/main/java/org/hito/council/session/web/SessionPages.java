package org.hito.council.session.web;

import jakarta.servlet.http.HttpServletResponse;
import org.hito.council.body.Bodies;
import org.hito.council.session.MinutesOfSession;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.council.session.SessionMode;
import org.hito.council.session.recordedvote.RecordedHands;
import org.hito.council.session.team.TeamAgenda;
import org.hito.council.session.team.TeamAgendas;
import org.hito.platform.Ids;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * The page of a session: the current agenda item, a link to its ballot, and the commands of the chair and secretary. It
 * works without JavaScript.
 */
@Controller
@RequestMapping("/sessions/{id}")
class SessionPages {

    private final SessionAccess access;
    private final SessionViews views;
    private final MinutesOfSession minutes;
    private final DateFormatter dateFormatter;
    private final Bodies bodies;
    private final SessionAgendaSection agenda;
    private final RecordedHands recordedHands;
    private final SessionNowSection now;
    private final SessionRollSection roll;
    private final TeamAgendas teamAgendas;

    SessionPages(
            SessionAccess access,
            SessionViews views,
            MinutesOfSession minutes,
            DateFormatter dateFormatter,
            Bodies bodies,
            SessionAgendaSection agenda,
            RecordedHands recordedHands,
            SessionNowSection now,
            SessionRollSection roll,
            TeamAgendas teamAgendas) {
        this.access = access;
        this.views = views;
        this.minutes = minutes;
        this.dateFormatter = dateFormatter;
        this.bodies = bodies;
        this.agenda = agenda;
        this.recordedHands = recordedHands;
        this.now = now;
        this.roll = roll;
        this.teamAgendas = teamAgendas;
    }

    @GetMapping
    String session(@PathVariable String id, @RequestParam(defaultValue = "false") boolean vote, Model model) {
        Session session;
        try {
            session = seen(id);
        } catch (NotFound hidden) {
            TeamAgenda own = teamAgendas.find(Ids.of(id)).orElseThrow(() -> hidden);
            model.addAttribute("agenda", own);
            model.addAttribute("heldOn", dateFormatter.day(own.planned().toInstant()));
            return "council/team-agenda";
        }
        SessionView meeting = views.of(session);
        SessionView.PointView open = meeting.now();
        if (vote && open != null && open.may("vote") && !open.voted()) {
            return "redirect:/rounds/" + open.round();
        }
        now.addTo(model, session, meeting);
        agenda.addTo(model, session, meeting);
        model.addAttribute("myHands", recordedHands.mine(session));
        if (meeting.may("move")) {
            model.addAttribute(
                    "shortNotice", bodies.get(session.body()).rule().shortNotice() && access.chairs(session.body()));
        }
        model.addAttribute("heldOn", dateFormatter.day(session.planned()));
        roll.addTo(model, session, meeting);
        model.addAttribute("sessionModes", SessionMode.values());
        model.addAttribute("minutes", minutes.of(session.id()));
        return "council/session";
    }

    /** Refreshes the current agenda item on the open page; if the session's state has changed, the whole page reloads. */
    @GetMapping("/now")
    String now(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String was,
            HttpServletResponse response,
            Model model) {
        Session session = seen(id);
        String state = now.addTo(model, session, views.of(session));
        if (was != null && !was.equals(state)) {
            response.setHeader("HX-Refresh", "true");
        }
        return "council/session :: now";
    }

    private Session seen(String id) {
        return access.visible(Ids.of(id));
    }
}
