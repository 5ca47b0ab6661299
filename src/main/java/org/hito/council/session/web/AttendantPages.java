package org.hito.council.session.web;

import java.util.UUID;
import org.hito.council.session.SessionAccess;
import org.hito.platform.Ids;
import org.hito.workflow.task.ActTold;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The same on the page of the session. */
@Controller
@RequestMapping("/sessions/{id}")
class AttendantPages {

    private final SessionAccess access;
    private final AttendantActs acts;
    private final ActTold told;

    AttendantPages(SessionAccess access, AttendantActs acts, ActTold told) {
        this.access = access;
        this.acts = acts;
        this.told = told;
    }

    @PostMapping("/items/{number}/guests")
    String invite(
            @PathVariable String id,
            @PathVariable int number,
            @RequestParam(required = false) @Nullable String name,
            RedirectAttributes flash) {
        UUID session = seen(id);
        return told.on(
                page(session),
                flash,
                "council.guest.invited",
                () -> acts.invite(session, number, new SentAttendance(name, null, null, null)));
    }

    @PostMapping("/guests/{guest}/remove")
    String takeBack(@PathVariable String id, @PathVariable String guest, RedirectAttributes flash) {
        UUID session = seen(id);
        return told.on(page(session), flash, "council.guest.removed", () -> acts.takeBack(session, Ids.of(guest)));
    }

    @PostMapping("/apologies")
    String excuse(
            @PathVariable String id,
            @RequestParam(defaultValue = "false") boolean comes,
            @RequestParam(required = false) @Nullable String grounds,
            RedirectAttributes flash) {
        UUID session = seen(id);
        return told.on(
                page(session),
                flash,
                comes ? "council.apologies.taken-back" : "council.apologies.sent",
                () -> acts.excuse(session, new SentAttendance(null, comes, grounds, null)));
    }

    private UUID seen(String id) {
        return access.visible(Ids.of(id)).id();
    }

    private static String page(UUID session) {
        return "/sessions/" + session;
    }
}
