package org.hito.council.session;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * A vote by phone, or an objection to one.
 *
 * @param seat whose holder gave the vote
 * @param vote APPROVE, RETURN, REJECT or ABSTAIN
 * @param grounds for all but APPROVE; of an objection, what is wrong
 * @param others unknown keys
 */
@Schema(name = "SentVote")
record PhonedVoteRequest(
        @Nullable String seat,
        @Nullable String vote,
        @Nullable String grounds,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
