package org.hito.council.round.web;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.council.body.Position;
import org.hito.council.body.Sector;
import org.hito.council.item.FrozenText;
import org.hito.council.item.ItemDocument;
import org.hito.council.item.ItemKind;
import org.hito.council.item.LapseConsequence;
import org.hito.council.item.SupersededDecisions;
import org.hito.council.round.Ballot.Way;
import org.hito.council.round.Condition;
import org.hito.council.round.DecidedCondition;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RoundStatus;
import org.hito.council.round.SecretRemark;
import org.hito.council.round.ballot.ProposedCondition;
import org.hito.council.round.recordedvote.DisputeView;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Priorities;
import org.hito.council.rule.TieBreak;
import org.hito.council.rule.Vote;
import org.hito.council.rule.WinningRule;
import org.hito.initiative.Phase;
import org.hito.platform.AsOfTime;
import org.hito.workflow.task.answer.AnswerDifference;
import org.jspecify.annotations.Nullable;

/**
 * A voting round as the current user may see it. While it is open, other members' ballots may be shown only as
 * {@code voted}. A recused user sees neither text nor documents.
 *
 * @param outdated whether it is about a request whose answers in {@code changedSince} have changed since the council received them
 * @param rule described in words
 * @param ruleSentences the same, sentence by sentence
 * @param ruleVersion version of the body's rule that the round froze
 * @param secondCall the previous call lapsed without a quorum
 * @param possible sentences on the outcomes still possible, or on the result
 * @param workingDaysLeft until the deadline of an open round, today not counted
 * @param choice the options, or null for a yes-or-no matter
 * @param chosen names of the winning options once the round is closed; null for a yes-or-no matter
 * @param consentUntil when the matter counts as approved unless a member objects, or null
 * @param secret the ballots are secret, and nothing is counted before the end
 * @param secretVotes the anonymous votes in random order; null before a decision, and if the vote is not secret
 * @param secretGrounds the reasons given in a secret vote, in alphabetical order, without author or vote
 * @param secretRemarks the same reasons with the steps that they name, followed by steps that were named without reasons
 * @param session the session that votes on it, or on whose agenda its matter waits
 * @param may the actions that the user may take now: adjourn, ask, ballot, claim, close, deadline, object-to-consent, phone,
 *     propose-consent, recusal, reopen, resume, rule
 * @param parts the seats and claims that the user may act on, for the page
 * @param statusKey the message key of the status, for the page
 */
public record RoundView(
        UUID id,
        ItemView item,
        Named body,
        int number,
        RoundStatus status,
        @Nullable String text,
        List<ItemDocument> papers,
        boolean papersClosed,
        boolean outdated,
        List<AnswerDifference> changedSince,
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
        List<DecidedCondition> conditions,
        @Nullable ChoiceView choice,
        @Nullable List<String> chosen,
        boolean secret,
        @Nullable List<SecretVoteView> secretVotes,
        List<String> secretGrounds,
        List<SecretRemark> secretRemarks,
        @Nullable UUID session,
        List<ProposedCondition> proposedConditions,
        List<ObjectionView> objections,
        List<ObjectionView> lateObjections,
        @Nullable DisputeView dispute,
        @Nullable RecordedVoteView myRecordedVote,
        List<String> may,
        @JsonIgnore Set<UUID> parts,
        @JsonIgnore String statusKey,
        @JsonIgnore boolean movedToSession) {

    public record Named(UUID id, String name) {}

    /**
     * An objection to a recorded vote. {@code lateObjections} has those whose votes were counted.
     *
     * @param grounds for its author, and for those who may read the ballots and the documents
     * @param late it was made after the round had ended
     */
    public record ObjectionView(
            UUID seat,
            String name,
            String institution,
            @Nullable String grounds,
            OffsetDateTime at,
            boolean late,
            @JsonIgnore String statusKey) {}

    /** A counted vote that was recorded for the user, who can still object to it. */
    public record RecordedVoteView(UUID seat, OffsetDateTime objectUntil) {}

    /** @param submission how often the same matter came before the body, this time included */
    public record ItemView(
            UUID id,
            ItemKind kind,
            String title,
            @Nullable Named initiative,
            @Nullable Phase phase,
            int submission,
            List<String> parties,
            SupersededDecisions.@Nullable Link supersedes,
            SupersededDecisions.@Nullable Link supersededBy,
            @JsonIgnore boolean aboutRequest) {

        /** What follows when a condition of its approval lapses. */
        public LapseConsequence lapse() {
            return LapseConsequence.of(kind);
        }
    }

    /**
     * @param person user name of the holder, null for a vacant seat
     * @param interested the institution is an interested party, so a recusal is proposed
     * @param mine the user is its holder or substitute
     * @param whyRecused the reason for a recusal that was not claimed, for users who may read the ballots
     * @param substitute user name of the substitute
     * @param attending present for this matter in a session
     * @param predecessor the name of the holder at the opening, if the vote has passed to a successor
     * @param vacated the holder left without voting, and nobody can cast the vote
     * @param accountClosed the vote is missing, and the holder cannot sign in to cast it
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
            boolean vacated,
            boolean accountClosed) {}

    /**
     * A recusal that another member claims.
     *
     * @param upheld null until there is a ruling
     * @param mayRule the current user may rule on it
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
     * @param vote for a choice: approve if any option is marked, otherwise abstain
     * @param chosen names of the marked options, for a choice
     * @param steps the steps of a milestone that a vote to return names, such as map-cluster
     * @param by name of the substitute, if one cast it for the holder
     * @param way how it was cast; null if that was not recorded
     */
    public record BallotView(
            Vote vote,
            @Nullable String grounds,
            List<String> steps,
            List<Condition> conditions,
            @Nullable List<String> chosen,
            @JsonIgnore List<String> marked,
            OffsetDateTime castAt,
            @Nullable OffsetDateTime changedAt,
            @Nullable String by,
            @Nullable Way way) {}

    /**
     * An anonymous vote of a secret ballot.
     *
     * @param vote for a choice: approve if any option is marked, otherwise abstain
     * @param chosen names of the marked options, for a choice
     */
    public record SecretVoteView(
            Vote vote,
            @Nullable String grounds,
            List<Condition> conditions,
            @Nullable List<String> chosen) {}

    /**
     * The current or final count. The rule may hide the votes until the closing.
     *
     * @param valid null while the count is hidden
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
     * The options of an election or choice.
     *
     * @param places how many are chosen
     * @param chairFrom the winner's first day as chair of the body, or null
     * @param sum the pesos to share in a vote on priorities, or null
     * @param used what its chosen projects take; like {@code left}, known once it is decided
     */
    public record ChoiceView(
            List<OptionView> options,
            int places,
            WinningRule by,
            TieBreak tie,
            @Nullable LocalDate chairFrom,
            @Nullable Long sum,
            @Nullable Long used,
            @Nullable Long left) {

        /** The options by their place among the priorities, or else as on the ballot. */
        public List<OptionView> ranked() {
            return options.stream()
                    .sorted(Comparator.comparing(OptionView::place, Comparator.nullsLast(Comparator.naturalOrder())))
                    .toList();
        }
    }

    /**
     * @param votes null while the count is hidden
     * @param chosen known once the round is closed
     * @param withdrawn the candidate is no longer eligible and has left the ballot
     * @param amount the pesos that the project of a vote on priorities lacked when the vote was proposed
     * @param place the project's, by votes; like {@code standing}, known once the vote is decided
     */
    public record OptionView(
            int number,
            String name,
            @Nullable String note,
            @Nullable Integer votes,
            boolean chosen,
            boolean withdrawn,
            @Nullable UUID project,
            @Nullable Long amount,
            @Nullable Integer place,
            Priorities.@Nullable Standing standing) {}

    /** The outcome's key for a status badge. */
    public @Nullable String badge() {
        return outcome == null
                ? null
                : chosen == null ? outcome.badge(item.aboutRequest()) : chosen.isEmpty() ? "NOT_CHOSEN" : "CHOSEN";
    }

    /** Whether a vote by phone can be recorded for the seat. */
    public boolean takesPhoneVote(SeatView seat) {
        return !seat.voted()
                && !seat.recused()
                && seat.name() != null
                && objections.stream().noneMatch(it -> it.seat().equals(seat.seat()));
    }

    public @Nullable SeatView mySeat() {
        return roll.stream().filter(SeatView::mine).findFirst().orElse(null);
    }

    boolean namesSteps() {
        return secretRemarks.stream().anyMatch(it -> !it.steps().isEmpty())
                || roll.stream()
                        .anyMatch(it ->
                                it.ballot() != null && !it.ballot().steps().isEmpty());
    }

    public List<String> textLines() {
        return FrozenText.lines(text);
    }

    /** Whether a secret vote was unanimous, so that its result reveals each member's vote. */
    public boolean tellsAll() {
        return secretVotes != null
                && secretVotes.stream()
                                .map(it -> List.of(it.vote(), String.valueOf(it.chosen())))
                                .distinct()
                                .count()
                        == 1;
    }

    public boolean hasPendingCondition() {
        return conditions.stream().anyMatch(it -> it.status().pending());
    }

    public boolean open() {
        return status == RoundStatus.OPEN;
    }

    public boolean may(String act) {
        return AsOfTime.read() == null && may.contains(act);
    }
}
