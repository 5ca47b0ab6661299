package org.hito.council.round;

import java.util.List;
import java.util.stream.Stream;
import org.hito.council.rule.ChoiceCount;
import org.hito.council.rule.RuleMessage;

/** Explains a round's rule and its state or result in sentences. */
public final class RoundExplanation {

    private final Round round;

    RoundExplanation(Round round) {
        this.round = round;
    }

    /**
     * The sentences that explain the outcomes still possible, or the result. The history, proofs and minutes show
     * them.
     */
    public List<RuleMessage> sentences() {
        return sentences(round.secrecy().countIsSealed());
    }

    /**
     * The same for pages and the REST API. In a session, they call only missing people a lack of quorum, and not the
     * votes that those present have yet to cast. The audit log and the minutes keep the words of the rule.
     *
     * @param sealed whether the count is hidden from the user
     */
    public List<RuleMessage> forReader(boolean sealed) {
        return sentences(sealed).stream()
                .map(it ->
                        round.call().inSession() && it.key().equals("council.tally.quorum.missing") ? inRoom(it) : it)
                .map(it ->
                        it.key().equals("council.tally.votes") ? round.tally().voteCountsForReader() : it)
                .toList();
    }

    private RuleMessage inRoom(RuleMessage missingVotes) {
        int absent = round.tally().quorumNeeded() - PresenceQuorum.of(round);
        return absent > 0
                ? RuleMessage.of("council.tally.quorum.absent", absent)
                : new RuleMessage("council.tally.votes-missing", missingVotes.arguments());
    }

    private List<RuleMessage> sentences(boolean sealed) {
        Round.End end = round.end();
        return switch (end.status()) {
            case OPEN ->
                withMissingVoters(
                        sealed
                                ? round.tally().quorumOnly(round.secrecy().whySealed())
                                : round.tally().reasons());
            case CLOSED, LAPSED -> verdict();
            case HELD ->
                end.by() != EndedBy.SESSION
                        ? List.of(RuleMessage.of(
                                end.movedToSession() ? "council.round.moved-to-session" : "council.round.held"))
                        : round.consentWasProposed() && round.tally().quorum()
                                ? List.of(RuleMessage.of("council.consent.too-few"))
                                : round.tally().withoutQuorum();
            case WITHDRAWN ->
                List.of(RuleMessage.of(end.grounds() == null ? "council.round.withdrawn" : "council.round.taken-back"));
        };
    }

    /** Describes the frozen rule in sentences, for pages, the REST API and proofs. */
    public List<RuleMessage> ruleDescription() {
        return round.secret()
                ? round.rule().describeForSecretVote()
                : round.rule().inWords();
    }

    private List<RuleMessage> verdict() {
        ChoiceCount choice = round.choice();
        return choice == null ? round.tally().verdict() : choice.verdict();
    }

    private List<RuleMessage> withMissingVoters(List<RuleMessage> sentences) {
        int missing = round.waitsForAllPresent() ? round.silentSeats().size() : 0;
        return missing == 0
                ? sentences
                : Stream.concat(
                                sentences.stream(),
                                Stream.of(RuleMessage.of("council.tally.waits-for-present", missing)))
                        .toList();
    }
}
