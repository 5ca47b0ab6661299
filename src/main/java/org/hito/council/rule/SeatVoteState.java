package org.hito.council.rule;

import org.jspecify.annotations.Nullable;

/**
 * The state of one council seat in a vote, as input for counting the ballots.
 *
 * @param filled the seat had a holder when the vote opened
 * @param attending recorded as present for the matter; a seat that has voted counts as present anyway
 * @param vote the seat's vote, null until it is cast
 */
public record SeatVoteState(
        boolean chair,
        boolean filled,
        boolean recused,
        boolean attending,
        @Nullable Vote vote) {

    /** A seat of a written vote. */
    public SeatVoteState(boolean chair, boolean filled, boolean recused, @Nullable Vote vote) {
        this(chair, filled, recused, false, vote);
    }

    boolean counts() {
        return filled && !recused;
    }

    boolean present() {
        return attending || vote != null;
    }
}
