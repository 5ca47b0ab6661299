package org.hito.council.decision;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;
import org.hito.council.item.ItemKind;
import org.hito.council.round.EndedBy;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.initiative.Phase;
import org.jspecify.annotations.Nullable;

/**
 * A decision of a council or committee. It has the id of the voting round that made it.
 *
 * @param submission how often the matter came before the body, this time included
 * @param number of the round within the matter
 * @param inSession voted in a session, not in writing
 * @param seats that were filled and not recused
 * @param votes the number of counted ballots for every kind of vote
 * @param conditions the number of attached conditions
 * @param pending how many of them are not settled
 * @param choosing it was an election or a choice among options
 * @param papersClosed the user has a conflict of interest and may not read the documents
 * @param recordedByOthers the counted votes that somebody else recorded, by phone or by show of hands
 * @param disputed how many of them their members dispute
 */
public record Decision(
        UUID id,
        UUID item,
        ItemKind kind,
        String title,
        UUID body,
        String bodyName,
        @Nullable About initiative,
        @Nullable Phase phase,
        int submission,
        int number,
        Outcome outcome,
        Instant decidedAt,
        EndedBy endedBy,
        boolean inSession,
        boolean secondCall,
        int seats,
        int recused,
        Map<Vote, Integer> votes,
        int conditions,
        int pending,
        @Nullable Link supersedes,
        @Nullable Link supersededBy,
        @Nullable Review review,
        boolean choosing,
        boolean papersClosed,
        int recordedByOthers,
        int disputed) {

    /** The initiative that it is about. */
    public record About(UUID id, String reference, String name) {}

    /**
     * Another decision on the same subject.
     *
     * @param round its latest round
     * @param outcome null until it is decided
     */
    @Schema(name = "DecisionLink")
    public record Link(
            UUID item, UUID round, String title, @Nullable Outcome outcome) {

        /** An undecided matter is not in the register: its vote was withdrawn or is still open. */
        @JsonIgnore
        public boolean isDecided() {
            return outcome != null;
        }
    }

    /** @param due null if the decision was reviewed and no further review is planned */
    public record Review(@Nullable LocalDate due, String grounds, UUID by, Instant at) {}

    /** Whether a later decision has replaced this one. */
    public boolean superseded() {
        return supersededBy != null && supersededBy.outcome() != null;
    }

    /** Whether the review date has been reached. */
    public boolean dueForReview(LocalDate today) {
        return review != null && review.due() != null && !review.due().isAfter(today) && !superseded();
    }
}
