package org.hito.council.round.web;

import org.hito.council.round.AtSession;
import org.hito.council.round.ObjectToConsent;
import org.hito.council.round.ProposeConsent;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.platform.Ids;
import org.hito.workflow.task.ActTold;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** A point carried without objection: both buttons lead back to the session, where it is seen what comes of it. */
@Controller
@RequestMapping("/rounds/{id}/consent")
class ConsentPages {

    private final RoundAccess access;
    private final AtSession sessions;
    private final ProposeConsent propose;
    private final ObjectToConsent object;
    private final ActTold told;

    ConsentPages(RoundAccess access, AtSession sessions, ProposeConsent propose, ObjectToConsent object, ActTold told) {
        this.access = access;
        this.sessions = sessions;
        this.propose = propose;
        this.object = object;
        this.told = told;
    }

    @PostMapping
    String propose(@PathVariable String id, RedirectAttributes flash) {
        Round round = access.visible(Ids.of(id));
        return told.on(page(round), flash, "council.consent.proposed", () -> propose.execute(round.id()));
    }

    @PostMapping("/objection")
    String object(@PathVariable String id, RedirectAttributes flash) {
        Round round = access.visible(Ids.of(id));
        return told.on(page(round), flash, "council.consent.refused", () -> object.execute(round.id()));
    }

    private String page(Round round) {
        return sessions.of(round.id(), round.item().id())
                .filter(sessions::isSeen)
                .map(it -> "/sessions/" + it)
                .orElse("/rounds/" + round.id());
    }
}
