package org.hito.council.session.recordedvote;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import java.util.Map;
import org.hito.command.ExtraKeys;
import org.jspecify.annotations.Nullable;

/**
 * A vote by phone, or an objection to one.
 *
 * @param seat whose holder gave the vote
 * @param vote APPROVE, RETURN, REJECT or ABSTAIN
 * @param grounds for all but APPROVE; of an objection, what is wrong
 * @param steps for RETURN on a milestone: the steps to rework, such as map-cluster
 * @param told true confirms that you have told the member of the vote that you recorded; leave out `vote` if it is recorded already
 * @param others unknown keys
 */
@Schema(name = "SentVote")
record PhonedVoteRequest(
        @Nullable String seat,
        @Nullable String vote,
        @Nullable String grounds,
        @Nullable List<String> steps,
        @Nullable Boolean told,
        @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
        implements ExtraKeys {}
