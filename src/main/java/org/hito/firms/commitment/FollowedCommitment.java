package org.hito.firms.commitment;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.organisation.register.Commitment;
import org.jspecify.annotations.Nullable;

/**
 * A commitment with what became of it.
 *
 * @param by whoever made it
 * @param result the last word on it, or null
 */
public record FollowedCommitment(
        UUID id,
        UUID initiative,
        Need.Firm by,
        Commitment commitment,
        CommitmentStanding standing,
        @Nullable Result result) {

    /**
     * @param hours put in altogether, where it was time
     * @param amount that came, in the currency of the commitment, where it was money
     * @param words what happened
     */
    public record Result(
            Kept kept,
            @Nullable BigDecimal hours,
            @Nullable BigDecimal amount,
            @Nullable String words,
            UUID person,
            Instant at) {}
}
