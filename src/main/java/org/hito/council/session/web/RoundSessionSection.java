package org.hito.council.session.web;

import java.util.UUID;
import org.hito.council.round.RoundPageSection;
import org.hito.council.session.recall.RecallSubmission;
import org.hito.council.session.recordedvote.PhonedVotesOfRound;
import org.hito.council.session.reminder.RemindVoters;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the votes by phone to the page of a vote, and whether the user can recall the submission or remind the voters. */
@Component
class RoundSessionSection implements RoundPageSection {

    private final PhonedVotesOfRound phoneVotes;
    private final RecallSubmission recall;
    private final RemindVoters remind;

    RoundSessionSection(PhonedVotesOfRound phoneVotes, RecallSubmission recall, RemindVoters remind) {
        this.phoneVotes = phoneVotes;
        this.recall = recall;
        this.remind = remind;
    }

    @Override
    public void addTo(Model model, ShownRound round) {
        model.addAttribute("phoneVotes", phoneVotes.of(round.id()));
        model.addAttribute("offersRecall", recall.isOffered(round.id()));
        if (round.awaitsDecision()) {
            remind.offer(round.id()).ifPresent(it -> model.addAttribute("reminder", it));
        }
    }

    @Override
    public void addToCount(Model model, UUID round) {
        model.addAttribute("countedPhoneVotes", phoneVotes.counted(round));
    }
}
