package org.hito.council.rule;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shares a sum among projects. It goes down the votes, and skips a project that no longer fits. A tie matters only
 * between projects that fit one by one but not together. If the chair's ballot does not settle it, the count stops there,
 * so that no project with fewer votes takes their money.
 *
 * @param ranks of every option, most votes first
 * @param left the pesos that no chosen project takes
 */
public record Priorities(List<Rank> ranks, long used, long left) {

    /** What the count means for one project. */
    @Schema(name = "PriorityStanding")
    public enum Standing {
        CHOSEN,
        DOES_NOT_FIT,
        /** It is in the tie that stopped the count. */
        TIED,
        /** It has fewer votes than that tie, and fits what is left. */
        AFTER_TIE,
        NO_VOTES,
        WITHDRAWN;

        /** Whether the body votes on it again. */
        public boolean undecided() {
            return this == TIED || this == AFTER_TIE;
        }
    }

    /** @param place the same for equal votes; null if it has no votes or is withdrawn */
    public record Rank(int option, @Nullable Integer place, Standing standing) {}

    /**
     * @param votes of each option, in their order
     * @param preferred the options that win a tie
     */
    public static Priorities of(
            Choice choice, List<Integer> votes, Collection<Integer> withdrawn, Collection<Integer> preferred) {
        Map<Integer, List<Integer>> byVotes = new TreeMap<>(Comparator.reverseOrder());
        List<Rank> unplaced = new ArrayList<>();
        for (int option = 1; option <= votes.size(); option++) {
            if (withdrawn.contains(option)) {
                unplaced.add(new Rank(option, null, Standing.WITHDRAWN));
            } else if (votes.get(option - 1) == 0) {
                unplaced.add(new Rank(option, null, Standing.NO_VOTES));
            } else {
                byVotes.computeIfAbsent(votes.get(option - 1), _ -> new ArrayList<>())
                        .add(option);
            }
        }
        long sum = Objects.requireNonNull(choice.sum());
        long left = sum;
        boolean stopped = false;
        List<Rank> ranks = new ArrayList<>();
        for (List<Integer> equal : byVotes.values()) {
            List<Integer> chosen = stopped ? List.of() : chosen(choice, equal, preferred, left);
            left -= cost(choice, chosen);
            int place = ranks.size() + 1;
            List<Integer> fitting = fitting(choice, equal, left);
            Standing undecided = stopped ? Standing.AFTER_TIE : Standing.TIED;
            for (int option : equal) {
                Standing passedOver = fitting.contains(option) ? undecided : Standing.DOES_NOT_FIT;
                ranks.add(new Rank(option, place, chosen.contains(option) ? Standing.CHOSEN : passedOver));
            }
            stopped |= !chosen.containsAll(fitting);
        }
        ranks.addAll(unplaced);
        return new Priorities(List.copyOf(ranks), sum - left, left);
    }

    /** Chooses among options with equal votes. */
    private static List<Integer> chosen(Choice choice, List<Integer> equal, Collection<Integer> preferred, long left) {
        List<Integer> fitting = fitting(choice, equal, left);
        if (cost(choice, fitting) <= left) {
            return fitting;
        }
        List<Integer> first = fitting.stream().filter(preferred::contains).toList();
        if (first.isEmpty() || cost(choice, first) > left) {
            return List.of();
        }
        List<Integer> others =
                fitting.stream().filter(it -> !first.contains(it)).toList();
        return Stream.concat(first.stream(), chosen(choice, others, List.of(), left - cost(choice, first)).stream())
                .toList();
    }

    private static List<Integer> fitting(Choice choice, List<Integer> options, long left) {
        return options.stream().filter(it -> cost(choice, List.of(it)) <= left).toList();
    }

    private static long cost(Choice choice, List<Integer> options) {
        return options.stream()
                .mapToLong(it -> Objects.requireNonNull(choice.option(it).amount()))
                .sum();
    }

    public Rank rank(int option) {
        return ranks.stream().filter(it -> it.option == option).findFirst().orElseThrow();
    }

    /** The numbers of the options, most votes first. */
    public List<Integer> options(Predicate<Standing> standing) {
        return ranks.stream()
                .filter(it -> standing.test(it.standing))
                .map(Rank::option)
                .toList();
    }

    /** A sentence for each project, and one for the sum. */
    public List<RuleMessage> sentences(Choice choice) {
        return Stream.concat(
                        ranks.stream()
                                .map(it -> RuleMessage.of(
                                        "council.priorities.rank." + it.standing,
                                        choice.option(it.option).name(),
                                        cost(choice, List.of(it.option)),
                                        Objects.requireNonNullElse(it.place, 0))),
                        Stream.of(RuleMessage.of("council.priorities.used", used + left, used, left)))
                .toList();
    }
}
