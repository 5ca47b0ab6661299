package org.hito.council.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.hito.council.rule.Choice.Option;
import org.hito.council.rule.ChoicePolicy.Marks;
import org.hito.council.rule.ChoicePolicy.Result;
import org.junit.jupiter.api.Test;

/**
 * Compares the election policy with a simple oracle, for every combination of ballots in small councils.
 * An option is chosen if it has a vote, has the
 * majority where one is required, and fewer others beat or equal it than there are places. The chair's marks fill places
 * left open by a tie, if they fit.
 */
class ChoiceOracleTest {

    private static final List<String> MAJORITIES = List.of("1/2", ">=2/3", ">=1/1", "2");

    private final ChoicePolicy policy = new ChoicePolicy();
    private int compared;

    @Test
    void everyBodyOfUpToFourSeatsChoosesAsTheRuleSays() {
        for (int options = 2; options <= 4; options++) {
            for (int places = 1; places < options; places++) {
                List<Set<Integer>> ballots = ballots(options, places);
                for (int seats = 0; seats <= 4; seats++) {
                    cast(seats, ballots, 0, new ArrayList<>(), options, places);
                }
            }
        }
        assertThat(compared).isGreaterThan(10_000);
    }

    /** The first ballot is the chair's. The order of the others is irrelevant. */
    private void cast(
            int left, List<Set<Integer>> ballots, int from, List<Set<Integer>> cast, int options, int places) {
        if (left == 0) {
            compare(cast, options, places);
            return;
        }
        for (int i = from; i < ballots.size(); i++) {
            cast.add(ballots.get(i));
            cast(left - 1, ballots, cast.size() == 1 ? 0 : i, cast, options, places);
            cast.remove(cast.size() - 1);
        }
    }

    private void compare(List<Set<Integer>> cast, int options, int places) {
        int base = (int) cast.stream().filter(it -> !it.isEmpty()).count();
        List<Marks> marks = IntStream.range(0, cast.size())
                .mapToObj(it -> new Marks(cast.get(it), it == 0))
                .toList();
        for (WinningRule by : WinningRule.values()) {
            for (TieBreak tieBreak : TieBreak.values()) {
                for (String majority : by == WinningRule.MAJORITY ? MAJORITIES : MAJORITIES.subList(0, 1)) {
                    Choice choice = new Choice(named(options), places, by, tieBreak, null, null);

                    Result result = policy.count(choice, List.of(), VoteRequirement.of(majority), base, marks);

                    assertThat(new TreeSet<>(result.chosen()))
                            .as("%s of %d by %s, %s, %s", cast, places, by, tieBreak, majority)
                            .isEqualTo(chosen(
                                    cast, options, places, by == WinningRule.MAJORITY ? majority : "", tieBreak, base));
                    assertThat(result.chosen())
                            .hasSizeLessThanOrEqualTo(places)
                            .filteredOn(result.tied()::contains)
                            .isEmpty();
                    compared++;
                }
            }
        }
    }

    private static Set<Integer> chosen(
            List<Set<Integer>> cast, int options, int places, String majority, TieBreak tieBreak, int base) {
        int[] votes = new int[options + 1];
        cast.forEach(ballot -> ballot.forEach(it -> votes[it]++));
        Set<Integer> chosen = new TreeSet<>();
        Set<Integer> tied = new TreeSet<>();
        for (int one = 1; one <= options; one++) {
            if (!able(votes[one], majority, base)) {
                continue;
            }
            int ahead = 0;
            int level = 0;
            for (int other = 1; other <= options; other++) {
                ahead += votes[other] > votes[one] ? 1 : 0;
                level += votes[other] == votes[one] ? 1 : 0;
            }
            if (ahead + level <= places) {
                chosen.add(one);
            } else if (ahead < places) {
                tied.add(one);
            }
        }
        if (tieBreak == TieBreak.CHAIR && !cast.isEmpty()) {
            tied.retainAll(cast.get(0));
            if (chosen.size() + tied.size() <= places) {
                chosen.addAll(tied);
            }
        }
        return chosen;
    }

    private static boolean able(int votes, String majority, int base) {
        return votes > 0
                && switch (majority) {
                    case "1/2" -> 2 * votes > base;
                    case ">=2/3" -> 3 * votes >= 2 * base;
                    case ">=1/1" -> votes == base;
                    case "2" -> votes >= 2;
                    default -> true;
                };
    }

    /** Returns every ballot that marks at most as many options as there are places, including the blank one. */
    private static List<Set<Integer>> ballots(int options, int places) {
        return IntStream.range(0, 1 << options)
                .filter(it -> Integer.bitCount(it) <= places)
                .mapToObj(bits -> Set.copyOf(IntStream.rangeClosed(1, options)
                        .filter(it -> (bits & 1 << it - 1) != 0)
                        .boxed()
                        .toList()))
                .toList();
    }

    private static List<Option> named(int options) {
        return IntStream.rangeClosed(1, options)
                .mapToObj(it -> Option.of("Opción " + it, null))
                .toList();
    }
}
