package org.hito.council.round.web;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Position;
import org.hito.council.body.Sector;
import org.hito.council.item.FrozenText;
import org.hito.council.item.ItemKind;
import org.hito.council.item.LapseConsequence;
import org.hito.council.item.Paper;
import org.hito.council.item.Successions;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.Condition;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RoundStatus;
import org.hito.council.rule.ChosenBy;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Tie;
import org.hito.council.rule.Vote;
import org.hito.initiative.Phase;
import org.hito.platform.PastMoment;
import org.jspecify.annotations.Nullable;

/**
 * A round as its reader may see it. While it is open the ballots of others are told by {@code voted} only; somebody who is
 * recused reads neither text nor papers.
 *
 * @param rule in words
 * @param ruleSentences the same one by one
 * @param ruleVersion version of the body's rule that the round froze
 * @param secondCall the call before lapsed without a quorum
 * @param possible what is still possible, or what came of it
 * @param workingDaysLeft until the deadline of an open round, today not counted
 * @param choice what is chosen among, or null where the item is decided by yes or no
 * @param chosen names of what was chosen, once the round is closed; null where the item is decided by yes or no
 * @param consentUntil when the point is taken as approved unless somebody objects, or null
 * @param secret nobody learns who votes what, and nothing is counted before the end
 * @param secretVotes what was voted in secret, by nobody and in the order of a lot; null before a decision, and where the vote is not
 *     secret
 * @param secretGrounds why members voted so in secret, in the order of the alphabet: neither by whom nor with which vote
 * @param session the one that votes on it, or on whose agenda its item waits
 * @param may what the reader may do now: adjourn, ask, ballot, claim, close, deadline, object-to-consent, phone,
 *     propose-consent, recusal, reopen, resume, rule
 * @param parts seats and claims to which the reader may do it, for the page
 * @param statusKey the message key of the status, for the page
 */
public record RoundView(
        UUID id,
        ItemView item,
        Named body,
        int number,
        RoundStatus status,
        @Nullable String text,
        List<Paper> papers,
        boolean papersClosed,
        List<SeatView> roll,
        String rule,
        List<String> ruleSentences,
        int ruleVersion,
        boolean secondCall,
        boolean inSession,
        List<String> possible,
        TallyView tally,
        OffsetDateTime openedAt,
        OffsetDateTime deadline,
        int workingDaysLeft,
        @Nullable OffsetDateTime consentUntil,
        @Nullable OffsetDateTime closedAt,
        @Nullable EndedBy endedBy,
        @Nullable Outcome outcome,
        @Nullable String grounds,
        @Nullable LocalDate until,
        List<Condition> conditions,
        @Nullable ChoiceView choice,
        @Nullable List<String> chosen,
        boolean secret,
        @Nullable List<SecretVoteView> secretVotes,
        List<String> secretGrounds,
        @Nullable UUID session,
        List<String> may,
        @JsonIgnore Set<UUID> parts,
        @JsonIgnore String statusKey,
        @JsonIgnore boolean movedToSession) {

    public record Named(UUID id, String name) {}

    /** @param submission how often the same matter came before the body, this time included */
    public record ItemView(
            UUID id,
            ItemKind kind,
            String title,
            @Nullable Named initiative,
            @Nullable Phase phase,
            int submission,
            List<String> parties,
            Successions.@Nullable Link supersedes,
            Successions.@Nullable Link supersededBy) {

        /** What follows when a condition of its approval lapses. */
        public LapseConsequence lapse() {
            return LapseConsequence.of(kind);
        }
    }

    /**
     * @param person user name of the holder, null for a vacant seat
     * @param interested the institution is among the parties, so a recusal is proposed
     * @param mine the reader holds it, or stands in for its holder
     * @param whyRecused what was written for it, where no claim on the seat has it, for whoever reads the ballots
     * @param substitute user name of whoever may stand in for the holder
     * @param attending noted as present at the item in a session
     * @param predecessor the name of the holder at the opening, if the vote has passed to a successor
     * @param vacated the holder left without voting, and nobody can cast the vote
     */
    public record SeatView(
            UUID seat,
            Position position,
            String institution,
            Sector sector,
            @Nullable String person,
            @Nullable String name,
            boolean mine,
            boolean interested,
            boolean recused,
            @Nullable RecusalKind recusal,
            @JsonIgnore @Nullable String whyRecused,
            boolean voted,
            @Nullable BallotView ballot,
            @Nullable String substitute,
            @Nullable String substituteName,
            boolean attending,
            List<ClaimView> claims,
            @Nullable String predecessor,
            boolean vacated) {}

    /**
     * A recusal that another member claims.
     *
     * @param upheld null until it is ruled
     * @param mayRule the reader is the one who rules
     */
    public record ClaimView(
            UUID id,
            String claimedBy,
            String grounds,
            OffsetDateTime at,
            @Nullable Boolean upheld,
            @Nullable String ruledBy,
            @Nullable String reasons,
            boolean mayRule) {}

    /**
     * @param vote of a ballot that chooses: in favour if it marks something, else an abstention
     * @param chosen names of what it marks, where something is chosen
     * @param by name of who cast it, where a substitute did so for the holder
     * @param way how it was given; null where that was not written down
     */
    public record BallotView(
            Vote vote,
            @Nullable String grounds,
            List<Condition> conditions,
            @Nullable List<String> chosen,
            @JsonIgnore List<String> marked,
            OffsetDateTime castAt,
            @Nullable OffsetDateTime changedAt,
            @Nullable String by,
            @Nullable Way way) {}

    /**
     * What nobody in particular voted in secret.
     *
     * @param vote of a ballot that chooses: in favour if it marks something, else an abstention
     * @param chosen names of what it marks, where something is chosen
     */
    public record SecretVoteView(
            Vote vote, @Nullable String grounds, List<Condition> conditions, @Nullable List<String> chosen) {}

    /**
     * The count now, or as it was when the round ended; until the closing without votes, if the rule says so.
     *
     * @param valid null while the count is not told
     * @param present seats that attend or have voted
     */
    public record TallyView(
            int seats,
            int present,
            int cast,
            @Nullable Integer valid,
            Map<Vote, Integer> votes,
            int quorumNeeded,
            boolean quorum,
            boolean settled,
            @Nullable Outcome outcome) {}

    /**
     * Several things to choose among.
     *
     * @param places how many are chosen
     * @param chairFrom first day on which whoever is chosen chairs the body, or null
     */
    public record ChoiceView(
            List<OptionView> options, int places, ChosenBy by, Tie tie, @Nullable LocalDate chairFrom) {}

    /**
     * @param votes null while the count is not told
     * @param chosen known once the round is closed
     * @param withdrawn the candidate is no longer eligible and has left the ballot
     */
    public record OptionView(
            int number,
            String name,
            @Nullable String note,
            @Nullable Integer votes,
            boolean chosen,
            boolean withdrawn) {}

    /** The outcome as a status is called beside other things. */
    public @Nullable String badge() {
        return outcome == null ? null : chosen == null ? outcome.name() : chosen.isEmpty() ? "NOT_CHOSEN" : "CHOSEN";
    }

    public @Nullable SeatView mySeat() {
        return roll.stream().filter(SeatView::mine).findFirst().orElse(null);
    }

    public List<String> textLines() {
        return FrozenText.lines(text);
    }

    /** Everybody who voted in secret said the same, so the result tells the vote of each. */
    public boolean tellsAll() {
        return secretVotes != null
                && secretVotes.stream()
                                .map(it -> List.of(it.vote(), String.valueOf(it.chosen())))
                                .distinct()
                                .count()
                        == 1;
    }

    public boolean open() {
        return status == RoundStatus.OPEN;
    }

    public boolean may(String act) {
        return PastMoment.read() == null && may.contains(act);
    }
}
