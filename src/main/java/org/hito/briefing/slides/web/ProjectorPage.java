package org.hito.briefing.slides.web;

import org.hito.briefing.slides.Projector;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;

/** The read-only page for a session's projector. Only its officers may open it. */
@Controller
@TodayOnly
class ProjectorPage {

    private final SessionAccess access;
    private final Projector projector;

    ProjectorPage(SessionAccess access, Projector projector) {
        this.access = access;
        this.projector = projector;
    }

    @GetMapping("/sessions/{id}/projector")
    String page(@PathVariable String id, Model model) {
        Session session = access.visible(Ids.of(id));
        access.context(session).attendanceTaker().require();
        model.addAttribute("deck", projector.of(session));
        return "briefing/projector";
    }
}
