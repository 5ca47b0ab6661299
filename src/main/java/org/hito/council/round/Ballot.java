package org.hito.council.round;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.round.CastBallot.BallotContent;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * One seat's vote in one round.
 *
 * @param vote for a choice: approve if any option is marked, otherwise abstain
 * @param chosen numbers of the marked options, for a choice only
 * @param way how it was cast, or null if that was not recorded
 * @param changedAt when it was last changed, or null
 * @param withdrawnAt when a recusal removed it from the count, or null; it stays on record
 */
public record Ballot(
        UUID person,
        Vote vote,
        @Nullable String grounds,
        List<Condition> conditions,
        List<Integer> chosen,
        @Nullable Way way,
        Instant castAt,
        @Nullable Instant changedAt,
        @Nullable Instant withdrawnAt) {

    BallotContent content() {
        return new BallotContent(vote, grounds, conditions, chosen);
    }

    boolean hasContent(BallotContent other) {
        return content().equals(other);
    }

    /** Whether the new ballot has the same content and, if known, was cast in the same way. */
    boolean repeats(BallotContent other, Way how) {
        return hasContent(other) && (way == null || way == how);
    }

    Ballot withdrawn(Instant at) {
        return new Ballot(person, vote, grounds, conditions, chosen, way, castAt, changedAt, at);
    }

    /** How a ballot was cast. */
    public enum Way {
        /** By the member, on their own device. */
        OWN,
        /** By show of hands at a session, recorded by the chair or secretary. */
        HAND,
        /** By phone, recorded by a secretary. */
        PHONE,
        /** By consent: nobody present objected. */
        SILENCE
    }

    /**
     * The anonymous content of a secret vote. Reasons are stored apart from the votes, because a member's writing style
     * could reveal their vote.
     *
     * @param votes in random order, without reasons
     * @param grounds the reasons, in alphabetical order
     */
    record SecretVotes(List<BallotContent> votes, List<String> grounds) {

        /** @param apart reasons that were already stored separately, or null */
        static SecretVotes of(List<BallotContent> votes, @Nullable List<String> apart) {
            return new SecretVotes(
                    votes.stream()
                            .map(it -> new BallotContent(it.vote(), null, it.conditions(), it.chosen()))
                            .toList(),
                    Stream.concat(
                                    Stream.ofNullable(apart).flatMap(List::stream),
                                    votes.stream().flatMap(it -> Stream.ofNullable(it.grounds())))
                            .sorted()
                            .toList());
        }
    }
}
