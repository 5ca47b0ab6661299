package org.hito.council.rule;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The count of a council vote at one moment: the ballots, the quorum and the outcomes that are still possible.
 *
 * @param seats filled seats that are not recused (S)
 * @param present of those, the ones that attend or have voted (P); equal to cast in a written vote
 * @param cast ballots of those seats (C)
 * @param valid ballots other than abstentions (V)
 * @param quorumNeeded the ballots, or seats present, that a quorum needs
 * @param byPresence the quorum counts seats present, not ballots
 * @param quorumPossible the remaining seats can still make a quorum
 * @param outcome the result if the vote closed now; null without a quorum
 * @param settled the missing ballots can no longer change the outcome
 * @param prospects whether each outcome is still possible, in their order
 * @param reasons sentences that explain the quorum and the possible outcomes
 */
public record Tally(
        int seats,
        int present,
        int cast,
        int valid,
        Map<Vote, Integer> votes,
        int quorumNeeded,
        boolean byPresence,
        boolean quorum,
        boolean quorumPossible,
        @Nullable Outcome outcome,
        boolean settled,
        List<Prospect> prospects,
        List<RuleMessage> reasons) {

    /**
     * Whether an outcome can still be reached.
     *
     * @param needed the fewest further ballots of {@code by}, from any seats, that make it certain; 0 if there is no such
     *     number
     * @param by the vote that leads there: the outcome's own, a rejection that blocks an approval, or null if the outcome is
     *     possible but no single kind of vote settles it
     */
    public record Prospect(
            Outcome outcome,
            boolean possible,
            int needed,
            @Nullable Vote by) {}

    /** The sentences of a round that closes with this count. */
    public List<RuleMessage> verdict() {
        if (outcome == null) {
            return List.of(
                    seats == 0
                            ? RuleMessage.of("council.tally.no-seats")
                            : byPresence
                                    ? RuleMessage.of("council.tally.lapsed.present", present, seats, quorumNeeded)
                                    : RuleMessage.of("council.tally.lapsed", cast, seats, quorumNeeded));
        }
        return List.of(RuleMessage.of("council.tally.closed." + outcome), voteCounts());
    }

    /** The sentence that says how many votes of each kind there are. */
    public RuleMessage voteCounts() {
        return voteCounts("council.tally.votes");
    }

    /** The same, except that a conditional approval does not begin with "no votes in favour" and read like a defeat. */
    public RuleMessage voteCountsForReader() {
        boolean onlyConditional = count(Vote.APPROVE) == 0 && count(Vote.APPROVE_WITH_CONDITIONS) > 0;
        return onlyConditional ? voteCounts("council.tally.votes.conditional") : voteCounts();
    }

    private RuleMessage voteCounts(String key) {
        return RuleMessage.of(
                key,
                count(Vote.APPROVE),
                count(Vote.APPROVE_WITH_CONDITIONS),
                count(Vote.RETURN),
                count(Vote.REJECT),
                count(Vote.ABSTAIN),
                uncast());
    }

    /** The sentence for an agenda item without a quorum: too few were present, or too few of them voted. */
    public List<RuleMessage> withoutQuorum() {
        return List.of(
                present < quorumNeeded
                        ? RuleMessage.of("council.tally.too-few-present", present, seats, quorumNeeded)
                        : RuleMessage.of("council.tally.too-few-voted", cast, seats, quorumNeeded));
    }

    /**
     * Sentences that reveal only whether there is a quorum, and nothing about the votes.
     *
     * @param why key of the sentence that explains this
     */
    public List<RuleMessage> quorumOnly(String why) {
        return seats == 0 || !quorumPossible ? reasons : List.of(reasons.get(0), RuleMessage.of(why));
    }

    public int uncast() {
        return seats - cast;
    }

    public int count(Vote vote) {
        return votes.getOrDefault(vote, 0);
    }
}
