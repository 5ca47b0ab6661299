package org.hito.assurance.proof;

import org.hito.council.round.RoundList;
import org.hito.council.round.RoundPageSection;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Tells the page of a vote whether to link to its proof, a ZIP file that auditors verify offline. */
@Component
class RoundProofSection implements RoundPageSection {

    private final RoundList rounds;
    private final DecisionProofScope decisions;

    RoundProofSection(RoundList rounds, DecisionProofScope decisions) {
        this.rounds = rounds;
        this.decisions = decisions;
    }

    @Override
    public void addTo(Model model, ShownRound round) {
        model.addAttribute(
                "offersProof",
                round.hasOutcome()
                        && decisions.permission(rounds.get(round.id()).item()).isGranted());
    }
}
