package org.hito.council.minutes.web;

import org.hito.council.minutes.pdf.MinutesExtracts;
import org.hito.council.minutes.writtenvote.MinutesOfVote;
import org.hito.council.minutes.writtenvote.MinutesOfVote.MinutesReference;
import org.hito.council.round.RoundPageSection;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Adds the links to its minutes to the page of a vote that has an outcome. */
@Component
class RoundMinutesSection implements RoundPageSection {

    /**
     * @param extract the path of the extract that records the vote, or null
     * @param ofWrittenVote null for a vote in a session, and if the user may neither read nor request the minutes
     */
    public record MinutesLinks(
            @Nullable String extract, @Nullable MinutesReference ofWrittenVote) {}

    private final MinutesExtracts extracts;
    private final MinutesOfVote minutes;

    RoundMinutesSection(MinutesExtracts extracts, MinutesOfVote minutes) {
        this.extracts = extracts;
        this.minutes = minutes;
    }

    @Override
    public void addTo(Model model, ShownRound round) {
        if (round.hasOutcome()) {
            model.addAttribute(
                    "minutes",
                    new MinutesLinks(extracts.path(round.id()), round.inSession() ? null : minutes.of(round.id())));
        }
    }
}
