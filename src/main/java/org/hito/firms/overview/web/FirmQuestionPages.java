package org.hito.firms.overview.web;

import java.util.UUID;
import org.hito.firms.question.FirmQuestion;
import org.hito.firms.question.FirmQuestions;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** The team asks a firm what it needs, and takes the question back. */
@Controller
@RequestMapping("/initiatives/{id}/needs/questions")
class FirmQuestionPages {

    private final FirmQuestionActs acts;
    private final FirmQuestions questions;

    FirmQuestionPages(FirmQuestionActs acts, FirmQuestions questions) {
        this.acts = acts;
        this.questions = questions;
    }

    @PostMapping
    String ask(
            @PathVariable String id, @RequestParam(required = false) @Nullable String firm, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        FirmQuestion asked = acts.ask(initiative, new SentFirm(firm, null));
        flash.addFlashAttribute("notice", asked.byMail() ? "business.asked.by-mail" : "business.asked.by-call");
        return "redirect:/initiatives/" + initiative + "/needs";
    }

    @PostMapping("/{question}/withdraw")
    String withdraw(@PathVariable String id, @PathVariable String question, RedirectAttributes flash) {
        UUID initiative = Ids.ofInitiative(id);
        questions.withdraw(initiative, Ids.of(question, "problem.question-not-found"));
        flash.addFlashAttribute("notice", "business.asked.withdrawn");
        return "redirect:/initiatives/" + initiative + "/needs";
    }
}
