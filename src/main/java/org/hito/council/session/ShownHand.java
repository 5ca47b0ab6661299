package org.hito.council.session;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.Ballot;
import org.hito.council.round.Ballot.Way;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * A vote by show of hands, recorded by the secretary or chair.
 *
 * @param option the option's number if the hand was for exactly one option of a choice, otherwise null; the ballot has all
 *     of them
 * @param objection the member's objection to how it was recorded, or null
 */
public record ShownHand(
        UUID seat,
        Vote vote,
        @Nullable Integer option,
        UUID recordedBy,
        Instant at,
        @Nullable String objection,
        @Nullable Instant objectedAt) {

    /**
     * Whether this hand is still the seat's ballot, because the member has not voted on a device since. If the ballot does
     * not record how it was cast, the votes are compared.
     */
    public boolean stillCounts(@Nullable Ballot ballot) {
        if (ballot == null || ballot.way() != null) {
            return ballot != null && ballot.way() == Way.HAND;
        }
        return ballot.vote() == vote && ballot.chosen().equals(option == null ? List.of() : List.of(option));
    }
}
