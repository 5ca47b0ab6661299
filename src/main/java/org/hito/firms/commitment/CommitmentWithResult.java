package org.hito.firms.commitment;

import io.swagger.v3.oas.annotations.media.Schema;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.UUID;
import org.hito.firms.need.Need;
import org.hito.organisation.register.Commitment;
import org.jspecify.annotations.Nullable;

/**
 * An organisation's promise of time, knowledge or money to an initiative, with its status and whether it was kept.
 *
 * @param by the organisation that made it
 * @param result the latest result, or null
 */
@Schema(name = "FollowedCommitment")
public record CommitmentWithResult(
        UUID id,
        UUID initiative,
        Need.Firm by,
        Commitment commitment,
        CommitmentStatus standing,
        @Nullable Result result) {

    /**
     * @param hours the total hours given, for a commitment of time
     * @param amount the amount received, in the commitment's currency, for a commitment of money
     * @param words a description of what happened
     */
    public record Result(
            CommitmentFulfilment kept,
            @Nullable BigDecimal hours,
            @Nullable BigDecimal amount,
            @Nullable String words,
            UUID person,
            Instant at) {}
}
