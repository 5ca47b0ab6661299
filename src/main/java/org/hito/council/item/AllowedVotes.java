package org.hito.council.item;

import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import org.hito.council.rule.Vote;

/**
 * Lets the module that submits a matter to a council restrict how members may vote on it, for example by ruling out a
 * rejection.
 */
public interface AllowedVotes {

    Set<Vote> PLAIN = Set.of(Vote.APPROVE, Vote.RETURN, Vote.ABSTAIN);

    /** Whether the body can only approve the matter or return it with remarks: no rejection and no conditions. */
    boolean isPlain(UUID item);

    /** Returns the votes that a member may cast. */
    default Set<Vote> of(UUID item) {
        return isPlain(item) ? PLAIN : EnumSet.allOf(Vote.class);
    }
}
