package org.hito.council.rule;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * The voting rule of a council or committee: its quorum, majority and deadlines. Each vote stores a copy of the rule
 * when it opens. The cluster method that Hito follows prescribes no voting rule, so all of it is configurable.
 *
 * @param pack the name of the preset ({@code RulePack}) that it follows or was derived from
 * @param quorum share or count of the filled, not recused seats
 * @param writtenByAll a written vote is valid only if every seat has voted
 * @param secondCallQuorum the quorum for a vote that is repeated for lack of a quorum, or null for the same one
 * @param minimumApprovals ballots in favour that an approval needs in addition to the threshold; 0 for none
 * @param maximumRejections more rejections than this block an approval; null for no limit
 * @param tieBreakByChair exactly the share is enough if it includes the chair's ballot
 * @param noticeDays working days between convening a session and holding it
 * @param shortNotice the chair may convene with less notice, or add to an agenda late, by giving a reason
 * @param conditionsBy who may waive a condition of an approval
 * @param choicesInWriting elections and other choices may also be voted on in writing
 * @param secretBallot the person who puts a matter to the vote may ask for a secret ballot
 * @param waitForAllPresent a vote at a session stays open until everyone present has voted or it is counted; null if it
 *     was left out
 */
public record CouncilRule(
        String pack,
        VoteRequirement quorum,
        QuorumBy quorumBy,
        boolean writtenByAll,
        @Nullable VoteRequirement secondCallQuorum,
        VoteRequirement threshold,
        ThresholdBase thresholdOf,
        int minimumApprovals,
        @Nullable Integer maximumRejections,
        boolean tieBreakByChair,
        boolean substitutes,
        BallotsShown ballotsShown,
        int workingDaysOpen,
        int noticeDays,
        boolean shortNotice,
        WaivedBy conditionsBy,
        boolean choicesInWriting,
        boolean secretBallot,
        @Nullable Boolean waitForAllPresent) {

    public static final CouncilRule SIMPLE = new CouncilRule("simple", Share.HALF, Share.HALF, false, 5);

    /** The rule of a new body, unless its creator states another. */
    public static final CouncilRule DEFAULT = SIMPLE.withWaitForAllPresent(true);

    private static final int LONGEST_OPEN = 60;

    public CouncilRule {
        if (workingDaysOpen < 1 || workingDaysOpen > LONGEST_OPEN) {
            throw new IllegalArgumentException("A round is open for 1 to 60 working days: " + workingDaysOpen);
        }
        if (noticeDays < 0 || noticeDays > LONGEST_OPEN) {
            throw new IllegalArgumentException("A session is convened 0 to 60 working days before: " + noticeDays);
        }
        if (minimumApprovals > HeadCount.MOST || (maximumRejections != null && maximumRejections > HeadCount.MOST)) {
            throw new IllegalArgumentException("No body has so many seats");
        }
        if (minimumApprovals < 0 || (maximumRejections != null && maximumRejections < 0)) {
            throw new IllegalArgumentException("Ballots are counted from zero");
        }
    }

    /** With elections and other choices at sessions only, and no secret ballot. */
    public CouncilRule(
            String pack,
            VoteRequirement quorum,
            QuorumBy quorumBy,
            boolean writtenByAll,
            @Nullable VoteRequirement secondCallQuorum,
            VoteRequirement threshold,
            ThresholdBase thresholdOf,
            int minimumApprovals,
            @Nullable Integer maximumRejections,
            boolean tieBreakByChair,
            boolean substitutes,
            BallotsShown ballotsShown,
            int workingDaysOpen,
            int noticeDays,
            boolean shortNotice,
            WaivedBy conditionsBy) {
        this(
                pack,
                quorum,
                quorumBy,
                writtenByAll,
                secondCallQuorum,
                threshold,
                thresholdOf,
                minimumApprovals,
                maximumRejections,
                tieBreakByChair,
                substitutes,
                ballotsShown,
                workingDaysOpen,
                noticeDays,
                shortNotice,
                conditionsBy,
                false,
                false,
                false);
    }

    /**
     * The pack <i>simple</i> with custom shares. Only the body waives a condition; this is Hito's own choice, as the method
     * is silent on it.
     */
    public CouncilRule(
            String pack,
            VoteRequirement quorum,
            VoteRequirement threshold,
            boolean tieBreakByChair,
            int workingDaysOpen) {
        this(
                pack,
                quorum,
                QuorumBy.BALLOTS,
                false,
                null,
                threshold,
                ThresholdBase.CAST,
                0,
                null,
                tieBreakByChair,
                false,
                BallotsShown.COUNT_AT_ONCE,
                workingDaysOpen,
                5,
                false,
                WaivedBy.BODY);
    }

    /** Omitted settings take the pack's value, so rules written before a setting existed retain their meaning. */
    @JsonCreator
    static CouncilRule of(
            @JsonProperty("pack") @Nullable String pack,
            @JsonProperty("quorum") @Nullable String quorum,
            @JsonProperty("quorumBy") @Nullable QuorumBy quorumBy,
            @JsonProperty("writtenByAll") @Nullable Boolean writtenByAll,
            @JsonProperty("secondCallQuorum") @Nullable String secondCallQuorum,
            @JsonProperty("threshold") @Nullable String threshold,
            @JsonProperty("thresholdOf") @Nullable ThresholdBase thresholdOf,
            @JsonProperty("minimumApprovals") @Nullable Integer minimumApprovals,
            @JsonProperty("maximumRejections") @Nullable Integer maximumRejections,
            @JsonProperty("tieBreakByChair") @Nullable Boolean tieBreakByChair,
            @JsonProperty("substitutes") @Nullable Boolean substitutes,
            @JsonProperty("ballotsShown") @Nullable BallotsShown ballotsShown,
            @JsonProperty("workingDaysOpen") @Nullable Integer workingDaysOpen,
            @JsonProperty("noticeDays") @Nullable Integer noticeDays,
            @JsonProperty("shortNotice") @Nullable Boolean shortNotice,
            @JsonProperty("conditionsBy") @Nullable WaivedBy conditionsBy,
            @JsonProperty("choicesInWriting") @Nullable Boolean choicesInWriting,
            @JsonProperty("secretBallot") @Nullable Boolean secretBallot,
            @JsonProperty("waitForAllPresent") @Nullable Boolean waitForAllPresent) {
        try {
            RulePack of = pack == null
                    ? RulePack.SIMPLE
                    : RulePack.find(pack)
                            .orElseThrow(() -> new IllegalArgumentException("There is no rule pack named " + pack));
            CouncilRule rule = of.rule();
            return new CouncilRule(
                    of.id(),
                    quorum == null ? rule.quorum : VoteRequirement.of(quorum),
                    either(quorumBy, rule.quorumBy),
                    either(writtenByAll, rule.writtenByAll),
                    secondCallQuorum == null ? rule.secondCallQuorum : VoteRequirement.of(secondCallQuorum),
                    threshold == null ? rule.threshold : VoteRequirement.of(threshold),
                    either(thresholdOf, rule.thresholdOf),
                    either(minimumApprovals, rule.minimumApprovals),
                    maximumRejections == null ? rule.maximumRejections : maximumRejections,
                    either(tieBreakByChair, rule.tieBreakByChair),
                    either(substitutes, rule.substitutes),
                    either(ballotsShown, rule.ballotsShown),
                    either(workingDaysOpen, rule.workingDaysOpen),
                    either(noticeDays, rule.noticeDays),
                    either(shortNotice, rule.shortNotice),
                    either(conditionsBy, rule.conditionsBy),
                    either(choicesInWriting, rule.choicesInWriting),
                    either(secretBallot, rule.secretBallot),
                    waitForAllPresent);
        } catch (IllegalArgumentException e) {
            throw new BadInput("problem.rule-invalid");
        }
    }

    private static <T> T either(@Nullable T value, T otherwise) {
        return value == null ? Objects.requireNonNull(otherwise) : value;
    }

    /**
     * The rule for a secret vote: nothing is shown before the end, and the chair's ballot is unknown, so it cannot break a
     * tie.
     */
    CouncilRule forSecretVote() {
        return with(false, BallotsShown.AT_CLOSING, waitForAllPresent());
    }

    /** A stored rule that leaves the setting out does not wait. */
    @Override
    public Boolean waitForAllPresent() {
        return Boolean.TRUE.equals(waitForAllPresent);
    }

    public CouncilRule withWaitForAllPresent(boolean wait) {
        return with(tieBreakByChair, ballotsShown, wait);
    }

    /** This rule as the successor of another. If {@code waitForAllPresent} was left out, it stays unchanged. */
    public CouncilRule replacing(CouncilRule current) {
        return withWaitForAllPresent(either(waitForAllPresent, current.waitForAllPresent()));
    }

    /** Like {@code equals}, but a setting that was left out equals its default. */
    public boolean hasSameSettings(CouncilRule other) {
        return RuleFields.of(this).equals(RuleFields.of(other));
    }

    private CouncilRule with(boolean tieBreak, BallotsShown shown, boolean wait) {
        return new CouncilRule(
                pack,
                quorum,
                quorumBy,
                writtenByAll,
                secondCallQuorum,
                threshold,
                thresholdOf,
                minimumApprovals,
                maximumRejections,
                tieBreak,
                substitutes,
                shown,
                workingDaysOpen,
                noticeDays,
                shortNotice,
                conditionsBy,
                choicesInWriting,
                secretBallot,
                wait);
    }

    /** The number of which the majority is a share. */
    public int majorityBase(Tally tally) {
        return switch (thresholdOf) {
            case SEATS -> tally.seats();
            case PRESENT -> tally.present();
            case CAST -> tally.valid();
        };
    }

    /** The quorum that a call needs with this many filled, not recused seats. */
    public int quorumOf(int seats, VoteCall voteCall) {
        return writtenByAll && !voteCall.inSession()
                ? Math.max(1, seats)
                : quorumAt(voteCall).fewest(seats);
    }

    boolean hasQuorum(int count, int seats, VoteCall voteCall) {
        return writtenByAll && !voteCall.inSession()
                ? seats > 0 && count == seats
                : quorumAt(voteCall).isMetBy(count, seats);
    }

    private VoteRequirement quorumAt(VoteCall voteCall) {
        return voteCall.second() && secondCallQuorum != null ? secondCallQuorum : quorum;
    }

    /** Describes the rule and its origin in sentences. */
    public List<RuleMessage> inWords() {
        return RuleDescription.of(this);
    }

    /** Describes the rule as it applies to a secret vote. */
    public List<RuleMessage> describeForSecretVote() {
        return RuleDescription.ofSecretVote(forSecretVote());
    }

    /** Whether the rule differs from its pack. */
    public boolean adapted() {
        return RulePack.find(pack)
                .filter(own -> own.rule().equals(withWaitForAllPresent(false)))
                .isEmpty();
    }
}
