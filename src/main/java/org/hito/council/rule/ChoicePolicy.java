package org.hito.council.rule;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.hito.council.rule.Priorities.Standing;
import org.jspecify.annotations.Nullable;

/**
 * Counts the ballots of an election or choice and determines the winners. The quorum is checked elsewhere, as for any other
 * vote.
 */
public final class ChoicePolicy {

    /**
     * A ballot.
     *
     * @param options the numbers that it marks; empty for a blank vote
     * @param chair whether it is the chair's ballot
     */
    public record Marks(Set<Integer> options, boolean chair) {}

    /**
     * @param votes of each option, in their order
     * @param chosen numbers of the winning options, most votes first
     * @param tied numbers of the options that missed a place because of a tie
     * @param priorities null unless a sum is shared
     */
    public record Result(
            List<Integer> votes,
            List<Integer> chosen,
            List<Integer> tied,
            @Nullable Priorities priorities) {

        Result(List<Integer> votes, List<Integer> chosen, List<Integer> tied) {
            this(votes, chosen, tied, null);
        }
    }

    /**
     * @param withdrawn options that cannot be chosen; their votes still count as cast
     * @param majority the majority that the body's rule requires
     * @param base the number of which the majority is a share
     */
    public Result count(
            Choice choice,
            Collection<Integer> withdrawn,
            VoteRequirement majority,
            int base,
            Collection<Marks> ballots) {
        List<Integer> votes = IntStream.rangeClosed(1, choice.options().size())
                .map(option -> (int) ballots.stream()
                        .filter(it -> it.options().contains(option))
                        .count())
                .boxed()
                .toList();
        if (choice.sum() != null) {
            List<Integer> preferred = ballots.stream()
                    .filter(it -> it.chair() && choice.tie() == TieBreak.CHAIR)
                    .flatMap(it -> it.options().stream())
                    .toList();
            Priorities shared = Priorities.of(choice, votes, withdrawn, preferred);
            return new Result(
                    votes, shared.options(Standing.CHOSEN::equals), shared.options(Standing.TIED::equals), shared);
        }
        List<Integer> able = IntStream.rangeClosed(1, votes.size())
                .filter(it -> votes.get(it - 1) > 0 && !withdrawn.contains(it))
                .filter(it -> choice.by() == WinningRule.MOST_VOTES || majority.isMetBy(votes.get(it - 1), base))
                .boxed()
                .sorted(Comparator.comparing((Integer it) -> votes.get(it - 1)).reversed())
                .toList();
        List<Integer> chosen = new ArrayList<>();
        while (chosen.size() < able.size()) {
            int most = votes.get(able.get(chosen.size()) - 1);
            List<Integer> equal =
                    able.stream().filter(it -> votes.get(it - 1) == most).toList();
            int left = choice.places() - chosen.size();
            if (equal.size() > left) {
                List<Integer> broken = left > 0 && choice.tie() == TieBreak.CHAIR ? ofChair(equal, ballots) : List.of();
                boolean fits = broken.size() <= left;
                chosen.addAll(fits ? broken : List.of());
                return new Result(
                        votes,
                        List.copyOf(chosen),
                        left == 0 || chosen.size() == choice.places()
                                ? List.of()
                                : equal.stream()
                                        .filter(it -> !chosen.contains(it))
                                        .toList());
            }
            chosen.addAll(equal);
        }
        return new Result(votes, List.copyOf(chosen), List.of());
    }

    private static List<Integer> ofChair(List<Integer> equal, Collection<Marks> ballots) {
        return equal.stream()
                .filter(option -> ballots.stream()
                        .anyMatch(it -> it.chair() && it.options().contains(option)))
                .toList();
    }
}
