package org.hito.briefing.pack.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.hito.briefing.pack.PackProgress;
import org.hito.council.session.Session;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** Shows the progress of building a large meeting pack (the PDF for a council session) while the browser waits for the file. */
@Controller
@TodayOnly
class PackProgressPage {

    private final SessionAccess access;
    private final PackProgress progress;

    PackProgressPage(SessionAccess access, PackProgress progress) {
        this.access = access;
        this.progress = progress;
    }

    @GetMapping("/sessions/{id}/pack")
    String show(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean download,
            HttpServletRequest request,
            HttpServletResponse response,
            Model model) {
        Session session = access.visible(Ids.of(id));
        if (download) {
            progress.set(session, 0);
            response.setHeader(
                    "Refresh",
                    "0; url=" + request.getContextPath() + "/sessions/" + session.id() + "/pack.pdf?direct=true");
        }
        model.addAttribute("sessionId", session.id());
        model.addAttribute("percent", progress.percent(session));
        return "briefing/progress";
    }
}
