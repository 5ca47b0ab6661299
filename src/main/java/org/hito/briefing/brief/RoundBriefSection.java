package org.hito.briefing.brief;

import org.hito.council.round.RoundPageSection;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the brief to the page of a vote whose matter awaits its decision. */
@Component
class RoundBriefSection implements RoundPageSection {

    private final Briefs briefs;

    RoundBriefSection(Briefs briefs) {
        this.briefs = briefs;
    }

    @Override
    public void addTo(Model model, ShownRound round) {
        if (round.awaitsDecision() && round.readsDocuments()) {
            model.addAttribute("brief", briefs.of(round.item()));
        }
    }
}
