package org.hito.council.session.web;

import java.util.UUID;
import org.hito.council.session.web.PhoneActs.SentVote;
import org.hito.workflow.task.ActTold;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The same on the page of the round. */
@Controller
@RequestMapping("/rounds/{id}/phoned-votes")
class PhonePages {

    private final PhoneActs acts;
    private final ActTold told;

    PhonePages(PhoneActs acts, ActTold told) {
        this.acts = acts;
        this.told = told;
    }

    @PostMapping
    String write(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String seat,
            @RequestParam(required = false) @Nullable String vote,
            @RequestParam(required = false) @Nullable String grounds,
            RedirectAttributes flash) {
        UUID round = acts.round(id);
        return told.on(
                "/rounds/" + round,
                flash,
                "council.phone.written",
                () -> acts.write(round, new SentVote(seat, vote, grounds, null)));
    }

    @PostMapping("/objection")
    String object(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String grounds,
            RedirectAttributes flash) {
        UUID round = acts.round(id);
        return told.on(
                "/rounds/" + round,
                flash,
                "council.phone.objected",
                () -> acts.object(round, new SentVote(null, null, grounds, null)));
    }
}
