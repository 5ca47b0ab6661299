package org.hito.council.decision.web;

import java.util.List;
import org.hito.council.decision.DecisionRegister;
import org.hito.council.decision.ShareDecision;
import org.hito.council.round.RoundPageSection;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the decision that a round produced to its page, if the user may see it. */
@Component
class RoundDecisionSection implements RoundPageSection {

    private final DecisionRegister register;
    private final DecisionViews views;
    private final ShareDecision share;

    RoundDecisionSection(DecisionRegister register, DecisionViews views, ShareDecision share) {
        this.register = register;
        this.views = views;
        this.share = share;
    }

    @Override
    public void addTo(Model model, ShownRound round) {
        if (round.hasOutcome()) {
            model.addAttribute("teams", share.teams(round.id()));
        }
        if (round.hasOutcome() && !round.fromRegister()) {
            register.all(List.of(round.id())).stream()
                    .findFirst()
                    .ifPresent(it -> model.addAttribute("decided", views.of(it)));
        }
    }
}
