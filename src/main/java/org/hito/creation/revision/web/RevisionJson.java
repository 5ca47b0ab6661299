package org.hito.creation.revision.web;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.creation.revision.RevisionStatus;
import org.hito.creation.revision.RevisionSubmission;
import org.jspecify.annotations.Nullable;

/** A revision of the strategy as the API returns it. */
@Schema(name = "StrategyRevision")
record RevisionJson(
        UUID id,
        UUID initiative,
        int number,
        RevisionStatus status,

        @Schema(description = "Its steps, as the routes below /steps name them; empty for the council and advisers")
        List<String> steps,

        Instant openedAt,

        @Schema(description = "When it was approved, rejected or discarded") @Nullable
        Instant endedAt,

        @Schema(description = "The last vote on it") @Nullable
        UUID round,

        @Schema(description = "Those that the caller may read, oldest first")
        List<Submission> submissions,

        @Schema(description = "Identifies its drafts; only for the team, while it can be edited") @Nullable
        String version,

        @Schema(description = "The saved draft of its reason; only for the director, while she can submit it") @Nullable
        String draftGrounds,

        List<String> may) {

    /** @param sha256 the hash of the frozen content */
    @Schema(name = "StrategyRevisionSubmission")
    record Submission(int number, Instant at, String url, String sha256) {

        static Submission of(RevisionSubmission submission) {
            return new Submission(submission.number(), submission.at(), submission.path(), submission.sha256());
        }
    }
}
