package org.hito.council.decision.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.council.decision.Decision;
import org.hito.council.item.ItemKind;
import org.hito.council.round.EndedBy;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.round.web.RoundView;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.initiative.Phase;
import org.hito.platform.AsOfTime;
import org.jspecify.annotations.Nullable;

/**
 * A decision in the register.
 *
 * @param id of the round that made it
 * @param submission how often the matter came before the body, this time included
 * @param number of the round within the matter
 * @param inSession voted in a session, not in writing
 * @param seats that were filled and not recused
 * @param conditions the number of attached conditions
 * @param pending how many of them are not settled
 * @param superseded a later decision has replaced it
 * @param chosen the winners of an election or choice, or null for a yes-or-no decision
 * @param papersClosed the user has a conflict of interest and may not read the documents
 * @param may the actions that the user may take now: review
 * @param integrityWarning present only if the decision is known to differ from the audit log, or its audit log is broken
 */
public record DecisionView(
        UUID id,
        UUID item,
        ItemKind kind,
        String title,
        RoundView.Named body,
        Decision.@Nullable About initiative,
        @Nullable Phase phase,
        int submission,
        int number,
        Outcome outcome,
        OffsetDateTime decidedAt,
        EndedBy endedBy,
        boolean inSession,
        boolean secondCall,
        int seats,
        int recused,
        Map<Vote, Integer> votes,
        int conditions,
        int pending,
        Decision.@Nullable Link supersedes,
        Decision.@Nullable Link supersededBy,
        boolean superseded,
        @Nullable ReviewView review,
        @Nullable List<String> chosen,
        boolean papersClosed,
        int recordedByOthers,
        @Nullable DisputeView dispute,
        List<String> may,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String integrityWarning) {

    /**
     * @param date null if the decision was reviewed and no further review is planned
     * @param due the review date has been reached
     * @param by user name
     */
    public record ReviewView(
            @Nullable LocalDate date, boolean due, String grounds, String by, String byName, OffsetDateTime at) {}

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }
}
