package org.hito.council.question.web;

import java.util.UUID;
import org.hito.council.question.web.QuestionActs.SentText;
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
@RequestMapping("/rounds/{id}/questions")
class QuestionPages {

    private final QuestionActs acts;
    private final ActTold told;

    QuestionPages(QuestionActs acts, ActTold told) {
        this.acts = acts;
        this.told = told;
    }

    @PostMapping
    String ask(
            @PathVariable String id, @RequestParam(required = false) @Nullable String text, RedirectAttributes flash) {
        UUID round = acts.round(id);
        return told.on(page(round), flash, "council.question.asked", () -> acts.ask(round, new SentText(text, null)));
    }

    @PostMapping("/{question}/answer")
    String answer(
            @PathVariable String id,
            @PathVariable String question,
            @RequestParam(required = false) @Nullable String text,
            RedirectAttributes flash) {
        UUID round = acts.round(id);
        return told.on(
                page(round), flash, "council.question.answered", () -> acts.answer(question, new SentText(text, null)));
    }

    private static String page(UUID round) {
        return "/rounds/" + round;
    }
}
