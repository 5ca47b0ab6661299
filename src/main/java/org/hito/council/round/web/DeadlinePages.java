package org.hito.council.round.web;

import org.hito.council.round.Round;
import org.hito.workflow.task.ActTold;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The same on the page of the round. */
@Controller
class DeadlinePages {

    private final DeadlineActs acts;
    private final ActTold told;

    DeadlinePages(DeadlineActs acts, ActTold told) {
        this.acts = acts;
        this.told = told;
    }

    @PostMapping("/rounds/{id}/deadline")
    String set(
            @PathVariable String id,
            @RequestParam(required = false) @Nullable String date,
            @RequestParam(required = false) @Nullable String time,
            RedirectAttributes flash) {
        Round round = acts.round(id);
        return told.typed("/rounds/" + round.id(), flash, () -> {
            acts.set(round, new SentDeadline(date, time, null));
            return "council.deadline.set";
        });
    }
}
