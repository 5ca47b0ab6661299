package org.hito.council.round;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.rule.Vote;
import org.jspecify.annotations.Nullable;

/**
 * One seat's vote in one round.
 *
 * @param vote for a choice: approve if any option is marked, otherwise abstain
 * @param chosen numbers of the marked options, for a choice only
 * @param steps form ids of the steps that a vote to return names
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
        List<String> steps,
        @Nullable Way way,
        Instant castAt,
        @Nullable Instant changedAt,
        @Nullable Instant withdrawnAt) {

    public Ballot {
        steps = Objects.requireNonNullElse(steps, List.of());
    }

    public BallotContent content() {
        return new BallotContent(vote, grounds, conditions, chosen, steps);
    }

    boolean hasContent(BallotContent other) {
        return content().equals(other);
    }

    /** Whether the new ballot has the same content and, if known, was cast in the same way. */
    boolean repeats(BallotContent other, Way how) {
        return hasContent(other) && (way == null || way == how);
    }

    Ballot withdrawn(Instant at) {
        return new Ballot(person, vote, grounds, conditions, chosen, steps, way, castAt, changedAt, at);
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
     * @param remarks in alphabetical order, with those that only name steps last
     */
    record SecretVotes(List<BallotContent> votes, List<SecretRemark> remarks) {

        private static final Comparator<SecretRemark> ALPHABETICAL = Comparator.comparing(
                        (SecretRemark it) -> it.grounds() == null)
                .thenComparing(it -> String.valueOf(it.grounds()))
                .thenComparing(it -> it.steps().toString());

        /** Takes the remarks out of the votes, and adds those that were already stored as {@link #grounds} and {@link #steps}. */
        static SecretVotes of(List<BallotContent> votes, List<String> grounds, List<List<String>> steps) {
            List<SecretRemark> remarks = new ArrayList<>();
            for (int i = 0; i < Math.max(grounds.size(), steps.size()); i++) {
                remarks.add(new SecretRemark(
                        i < grounds.size() ? grounds.get(i) : null, i < steps.size() ? steps.get(i) : List.of()));
            }
            votes.stream()
                    .filter(it -> it.grounds() != null || !it.steps().isEmpty())
                    .forEach(it -> remarks.add(new SecretRemark(it.grounds(), it.steps())));
            return new SecretVotes(
                    votes.stream()
                            .map(it -> new BallotContent(it.vote(), null, it.conditions(), it.chosen()))
                            .toList(),
                    remarks.stream().sorted(ALPHABETICAL).toList());
        }

        List<String> grounds() {
            return remarks.stream()
                    .flatMap(it -> Stream.ofNullable(it.grounds()))
                    .toList();
        }

        /** The steps of each remark, or an empty list if none names a step. */
        List<List<String>> steps() {
            List<List<String>> steps = remarks.stream().map(SecretRemark::steps).toList();
            return steps.stream().allMatch(List::isEmpty) ? List.of() : steps;
        }

        SecretVotes withoutSteps() {
            return of(votes, grounds(), List.of());
        }
    }
}
