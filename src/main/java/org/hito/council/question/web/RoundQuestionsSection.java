package org.hito.council.question.web;

import org.hito.council.question.QuestionsOfItem;
import org.hito.council.round.RoundPageSection;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the members' questions about a matter to the page of its vote. */
@Component
class RoundQuestionsSection implements RoundPageSection {

    private final QuestionsOfItem questions;

    RoundQuestionsSection(QuestionsOfItem questions) {
        this.questions = questions;
    }

    @Override
    public void addTo(Model model, ShownRound round) {
        model.addAttribute("questions", questions.of(round.id()));
    }
}
