package org.hito.council.session.web;

import java.util.UUID;
import org.hito.council.round.RoundPageSection;
import org.hito.council.session.recall.RecallSubmission;
import org.hito.council.session.recordedvote.PhonedVotesOfRound;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the votes by phone to the page of a vote, and whether the user can recall the submission. */
@Component
class RoundSessionSection implements RoundPageSection {

    private final PhonedVotesOfRound phoneVotes;
    private final RecallSubmission recall;

    RoundSessionSection(PhonedVotesOfRound phoneVotes, RecallSubmission recall) {
        this.phoneVotes = phoneVotes;
        this.recall = recall;
    }

    @Override
    public void addTo(Model model, ShownRound round) {
        model.addAttribute("phoneVotes", phoneVotes.of(round.id()));
        model.addAttribute("offersRecall", recall.isOffered(round.id()));
    }

    @Override
    public void addToCount(Model model, UUID round) {
        model.addAttribute("countedPhoneVotes", phoneVotes.counted(round));
    }
}
