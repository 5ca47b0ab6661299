package org.hito.council.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.council.rule.Priorities.Standing.AFTER_TIE;
import static org.hito.council.rule.Priorities.Standing.CHOSEN;
import static org.hito.council.rule.Priorities.Standing.DOES_NOT_FIT;
import static org.hito.council.rule.Priorities.Standing.NO_VOTES;
import static org.hito.council.rule.Priorities.Standing.TIED;

import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.rule.Priorities.Rank;
import org.hito.council.rule.Priorities.Standing;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class PrioritiesTest {

    @Test
    void skipsWhatNoLongerFitsAndWhatHasNoVotes() {
        Priorities result = count(400, List.of(90L, 250L, 300L, 1L), List.of(2, 6, 5, 0), List.of());

        assertThat(result.ranks())
                .containsExactly(
                        new Rank(2, 1, CHOSEN),
                        new Rank(3, 2, DOES_NOT_FIT),
                        new Rank(1, 3, CHOSEN),
                        new Rank(4, null, NO_VOTES));
        assertThat(List.of(result.used(), result.left())).containsExactly(340L, 60L);
    }

    @Test
    void aTieMattersOnlyBetweenProjectsThatFitOneByOneButNotTogether() {
        assertThat(standings(100, List.of(60L, 40L, 101L), List.of(3, 3, 3), List.of()))
                .containsExactly(CHOSEN, CHOSEN, DOES_NOT_FIT);
        assertThat(standings(100, List.of(60L, 41L, 10L), List.of(3, 3, 1), List.of()))
                .containsExactly(TIED, TIED, AFTER_TIE);
    }

    @Test
    void theChairSettlesATieAsFarAsHerBallotTellsTheProjectsApart() {
        assertThat(standings(100, List.of(60L, 41L, 10L), List.of(3, 3, 1), List.of(2)))
                .containsExactly(DOES_NOT_FIT, CHOSEN, CHOSEN);
        assertThat(standings(100, List.of(60L, 41L), List.of(3, 3), List.of(1, 2)))
                .containsExactly(TIED, TIED);
        assertThat(standings(100, List.of(60L, 30L, 30L), List.of(3, 3, 3), List.of(1)))
                .containsExactly(CHOSEN, TIED, TIED);
    }

    @Test
    void randomVotesRespectTheSumAndTheVotesInAnyOrderOfOptions() {
        for (int seed = 0; seed < 5000; seed++) {
            Random random = new Random(seed);
            int size = random.nextInt(2, 9);
            long sum = random.nextLong(1, 40);
            List<Long> amounts = random.longs(size, 1, 20).boxed().toList();
            List<Integer> votes = random.ints(size, 0, 4).boxed().toList();
            List<Integer> chair =
                    random.ints(random.nextInt(3), 1, size + 1).boxed().toList();
            List<Integer> withdrawn =
                    random.ints(random.nextInt(2), 1, size + 1).boxed().toList();
            Priorities result = Priorities.of(choice(sum, amounts), votes, withdrawn, chair);
            Priorities mirrored = Priorities.of(
                    choice(sum, amounts.reversed()), votes.reversed(), mirror(withdrawn, size), mirror(chair, size));
            List<Integer> chosen = result.options(CHOSEN::equals);
            List<Integer> tied = result.options(TIED::equals);
            String as = "seed " + seed;

            assertThat(result.used())
                    .as(as)
                    .isEqualTo(cost(amounts, chosen.stream()))
                    .isEqualTo(sum - result.left());
            assertThat(result.left()).as(as).isNotNegative();
            assertThat(tied.isEmpty() || cost(amounts, tied.stream()) > result.left())
                    .as(as)
                    .isTrue();
            for (int option = 1; option <= size; option++) {
                int own = votes.get(option - 1);
                long amount = amounts.get(option - 1);
                long taken = cost(amounts, chosen.stream().filter(it -> votes.get(it - 1) >= own));
                boolean stands = own > 0 && !withdrawn.contains(option);
                Rank rank = result.rank(option);
                boolean justified = switch (rank.standing()) {
                    case CHOSEN -> stands && (tied.isEmpty() || own >= votes.get(tied.getFirst() - 1));
                    case DOES_NOT_FIT -> stands && amount > sum - taken;
                    case TIED -> stands && amount <= result.left() && own == votes.get(tied.getFirst() - 1);
                    case AFTER_TIE -> stands && amount <= result.left() && own < votes.get(tied.getFirst() - 1);
                    case NO_VOTES -> own == 0;
                    case WITHDRAWN -> withdrawn.contains(option);
                };
                assertThat(justified).as(as + ", " + rank).isTrue();
                assertThat(mirrored.rank(size + 1 - option))
                        .as(as)
                        .isEqualTo(new Rank(size + 1 - option, rank.place(), rank.standing()));
            }
        }
    }

    /** The auditors' comparison reads both the stored text and the logged value of elections from earlier releases. */
    @Test
    void anOrdinaryElectionIsStoredAsBefore() {
        String stored = """
                {"options":[{"name":"A","note":null,"seat":null},{"name":"B","note":null,"seat":null}],\
                "places":1,"by":"MOST_VOTES","tie":"NOBODY","chairFrom":null}""";
        JsonMapper json = JsonMapper.shared();

        assertThat(json.writeValueAsString(json.readValue(stored, Choice.class)))
                .isEqualTo(stored);
    }

    private static long cost(List<Long> amounts, Stream<Integer> options) {
        return options.mapToLong(it -> amounts.get(it - 1)).sum();
    }

    private static List<Integer> mirror(List<Integer> options, int size) {
        return options.stream().map(it -> size + 1 - it).toList();
    }

    private static List<Standing> standings(long sum, List<Long> amounts, List<Integer> votes, List<Integer> chair) {
        return count(sum, amounts, votes, chair).ranks().stream()
                .map(Rank::standing)
                .toList();
    }

    private static Priorities count(long sum, List<Long> amounts, List<Integer> votes, List<Integer> chair) {
        return Priorities.of(choice(sum, amounts), votes, List.of(), chair);
    }

    private static Choice choice(long sum, List<Long> amounts) {
        return Choice.priorities(
                amounts.stream()
                        .map(it -> new Choice.Option("Proyecto", null, null, null, UUID.randomUUID(), it))
                        .toList(),
                sum,
                TieBreak.CHAIR);
    }
}
