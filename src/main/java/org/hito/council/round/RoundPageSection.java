package org.hito.council.round;

import java.util.UUID;
import org.springframework.ui.Model;

/**
 * A part of the page of a vote that another package supplies, such as the members' questions or the brief. Each adds its own attributes
 * to the model. The page has checked that the user sees the round.
 */
public interface RoundPageSection {

    /**
     * The round that the page shows.
     *
     * @param item its matter
     * @param awaitsDecision whether the matter has no outcome and no later round, and the page shows the present
     * @param readsDocuments false for a user who is recused
     * @param fromRegister whether the page was opened in the decision register, which supplies the decision itself
     */
    record ShownRound(
            UUID id,
            UUID item,
            boolean hasOutcome,
            boolean inSession,
            boolean awaitsDecision,
            boolean readsDocuments,
            boolean fromRegister) {}

    void addTo(Model model, ShownRound round);

    /** Adds what the count and the roll show. An open page reloads only these every few seconds. */
    default void addToCount(Model model, UUID round) {}
}
