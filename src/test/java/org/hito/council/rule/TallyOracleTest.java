package org.hito.council.rule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.council.rule.RuleOracle.Act;
import org.hito.council.rule.RuleOracle.Amount;
import org.hito.council.rule.RuleOracle.Body;
import org.hito.council.rule.RuleOracle.Result;
import org.hito.council.rule.RuleOracle.Text;
import org.hito.testing.Depth;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that the tally policy agrees, for every body, with an oracle written only from the text of the rules. */
class TallyOracleTest {

    private static final Amount HALF = new Amount(1, 2);
    private static final Amount TWO_THIRDS = new Amount(2, 3);
    private static final Amount AT_LEAST_TWO_THIRDS = new Amount(2, 3, true);
    private static final Amount THREE = new Amount(3, 0);
    private static final Amount FIVE = new Amount(5, 0);

    private static final Act[] WRITTEN = {
        Act.ABSENT, Act.APPROVE, Act.APPROVE_WITH_CONDITIONS, Act.RETURN, Act.REJECT, Act.ABSTAIN, Act.RECUSED
    };

    private static final Act[] IN_SESSION = {
        Act.ABSENT, Act.ATTENDING, Act.APPROVE, Act.APPROVE_WITH_CONDITIONS, Act.RETURN, Act.REJECT, Act.ABSTAIN
    };

    private final TallyPolicy policy = new TallyPolicy();
    private @Nullable Asked asked;

    /** One oracle for all bodies under a rule, so that its cache is reused. */
    private record Asked(Text text, RuleOracle oracle, CouncilRule rule) {}

    /** Rules that cover every variant of every setting, and the rule packs that ship with Hito. */
    static Stream<Text> kinds() {
        return Stream.of(
                new Text(HALF, false, false, HALF, 'V', 0, -1, false),
                new Text(HALF, false, false, HALF, 'V', 0, -1, true),
                new Text(HALF, true, false, HALF, 'S', 0, -1, false),
                new Text(HALF, false, true, HALF, 'S', 0, -1, false),
                new Text(HALF, true, false, HALF, 'S', 0, -1, true),
                new Text(TWO_THIRDS, false, false, TWO_THIRDS, 'V', 0, -1, true),
                new Text(TWO_THIRDS, true, false, HALF, 'P', 0, -1, false),
                new Text(HALF, true, false, HALF, 'P', 0, -1, true),
                new Text(HALF, false, false, AT_LEAST_TWO_THIRDS, 'V', 0, -1, true),
                new Text(AT_LEAST_TWO_THIRDS, true, false, new Amount(1, 2, true), 'P', 0, 1, false),
                new Text(THREE, false, false, HALF, 'V', 0, -1, false),
                new Text(FIVE, false, false, HALF, 'V', 0, -1, true),
                new Text(FIVE, true, false, TWO_THIRDS, 'P', 0, -1, false),
                new Text(HALF, false, false, THREE, 'V', 0, -1, false),
                new Text(new Amount(1, 0), false, false, FIVE, 'S', 0, -1, true),
                new Text(HALF, false, false, HALF, 'V', 3, -1, false),
                new Text(HALF, true, false, HALF, 'P', 4, -1, true),
                new Text(HALF, false, false, HALF, 'V', 0, 0, false),
                new Text(HALF, false, false, HALF, 'V', 0, 1, true),
                new Text(HALF, true, false, new Amount(1, 3), 'P', 2, 1, true),
                new Text(THREE, false, false, THREE, 'V', 4, 2, false),
                new Text(new Amount(3, 4), false, false, new Amount(1, 4), 'V', 0, 2, true));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void everySmallBodyCountsAsTheRuleSays(Text text) {
        for (int seats = 0; seats <= Depth.of(6, 9); seats++) {
            Rolls.every(seats, WRITTEN, body -> compare(text, body));
            // if nobody attends without voting, the case repeats one of the written votes
            Rolls.every(seats, IN_SESSION, body -> {
                if (body.of(Act.ATTENDING) > 0) {
                    compare(text, body);
                }
            });
        }
    }

    @Test
    void everyMixtureOfSettingsCountsAsTheRuleSaysInSmallBodies() {
        for (Amount quorum : List.of(HALF, TWO_THIRDS, THREE, new Amount(1, 0))) {
            for (Amount threshold : List.of(HALF, AT_LEAST_TWO_THIRDS, new Amount(1, 3), THREE)) {
                for (int minimum = 0; minimum <= 3; minimum++) {
                    for (int maximum = -1; maximum <= 2; maximum++) {
                        for (int rest = 0; rest < 18; rest++) {
                            Text text = new Text(
                                    quorum,
                                    rest % 3 == 1,
                                    rest % 3 == 2,
                                    threshold,
                                    "SPV".charAt(rest / 3 % 3),
                                    minimum,
                                    maximum,
                                    rest >= 9);
                            Rolls.every(Depth.of(2, 3), IN_SESSION, body -> compare(text, body));
                        }
                    }
                }
            }
        }
    }

    /** Secret votes are assigned to seats in a different order than they were cast, and no ballot counts as the chair's. */
    @ParameterizedTest
    @MethodSource("kinds")
    void aSecretVoteCountsAsAnOpenOneInWhichNobodyBreaksATie(Text text) {
        Text plain = new Text(
                text.quorum(),
                text.byPresence(),
                text.byAll(),
                text.threshold(),
                text.base(),
                text.minimumApprovals(),
                text.maximumRejections(),
                false);
        RuleOracle oracle = new RuleOracle(plain);
        CouncilRule rule = Rolls.rule(text);
        Rolls.every(5, IN_SESSION, body -> {
            List<SeatVoteState> roll = Rolls.roll(body);
            List<Vote> votes = new ArrayList<>(
                    roll.stream().flatMap(it -> Stream.ofNullable(it.vote())).toList());
            Collections.reverse(votes);
            Tally tally = SecretCount.opened(rule, call(text), roll, votes);
            assertThat(tally.outcome() == null ? "LAPSED" : tally.outcome().name())
                    .as("%s of %s", text, body)
                    .isEqualTo(oracle.closedNow(body).name());
            Tally sealed = SecretCount.sealed(rule, call(text), roll);
            assertThat(sealed.outcome()).isNull();
            assertThat(sealed.votes()).isEmpty();
            assertThat(sealed.settled() && body.uncast() > 0).isFalse();
        });
    }

    /** The rule's normal quorum is unreachable here, so the second call must use only its own quorum. */
    @ParameterizedTest
    @MethodSource("kinds")
    void aSecondCallIsTalliedLikeAFirstCallWithItsOwnQuorum(Text text) {
        CouncilRule first = Rolls.rule(text);
        CouncilRule rule = new CouncilRule(
                first.pack(),
                new HeadCount(99),
                first.quorumBy(),
                first.writtenByAll(),
                first.quorum(),
                first.threshold(),
                first.thresholdOf(),
                first.minimumApprovals(),
                first.maximumRejections(),
                first.tieBreakByChair(),
                first.substitutes(),
                first.ballotsShown(),
                first.workingDaysOpen(),
                first.noticeDays(),
                first.shortNotice(),
                first.conditionsBy());
        for (int seats = 0; seats <= Depth.of(5, 7); seats++) {
            Rolls.every(seats, IN_SESSION, body -> compare(text, body, rule, new VoteCall(!text.byAll(), true)));
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void ballotsStillNeededIsTheMinimumThatSettlesTheVote(Text text) {
        for (int seats = 1; seats <= 5; seats++) {
            Rolls.every(seats, IN_SESSION, body -> compareNeeded(text, body));
        }
    }

    @Test
    void randomLargerBodiesCountAsTheRuleSays() {
        Random random = new Random(20_270_312);
        for (int round = 0; round < Depth.of(10_000, 100_000); round++) {
            compare(Rolls.someRule(random), Rolls.some(random, 10 + random.nextInt(41), 1 + random.nextInt(4)));
        }
    }

    @Test
    void theMomentOfClosingAndWhatItResolvesDoNotDependOnTheOrderOfArrival() {
        Random random = new Random(41);
        for (int round = 0; round < Depth.of(300, 2_000); round++) {
            CouncilRule rule = Rolls.rule(Rolls.someRule(random));
            List<SeatVoteState> last = Rolls.roll(Rolls.some(random, 1 + random.nextInt(20), 4));
            Outcome resolved = null;
            for (int order = 0; order < 4; order++) {
                List<Integer> arrival = new ArrayList<>();
                for (int seat = 0; seat < last.size(); seat++) {
                    arrival.add(seat);
                }
                Collections.shuffle(arrival, random);
                Outcome outcome = closedIn(arrival, rule, last);
                assertThat(order == 0 || outcome == resolved)
                        .as("%s with %s", rule, last)
                        .isTrue();
                resolved = outcome;
            }
        }
    }

    @Test
    void theSameBallotsAreTheSameCountInAnyOrder() {
        Random random = new Random(42);
        for (int round = 0; round < 5_000; round++) {
            CouncilRule rule = Rolls.rule(Rolls.someRule(random));
            List<SeatVoteState> roll = Rolls.roll(Rolls.some(random, 1 + random.nextInt(20), 20));
            Tally tally = policy.tally(rule, roll);
            List<SeatVoteState> shuffled = new ArrayList<>(roll);
            Collections.shuffle(shuffled, random);
            assertThat(policy.tally(rule, shuffled)).isEqualTo(tally);
        }
    }

    @Test
    void recusedAndVacantSeatsDoNotAffectTheTally() {
        Random random = new Random(43);
        for (int round = 0; round < 5_000; round++) {
            CouncilRule rule = Rolls.rule(Rolls.someRule(random));
            List<SeatVoteState> roll = Rolls.roll(Rolls.some(random, 1 + random.nextInt(12), 12));
            List<SeatVoteState> counting =
                    roll.stream().filter(SeatVoteState::counts).toList();
            assertThat(policy.tally(rule, counting)).isEqualTo(policy.tally(rule, roll));
        }
    }

    /** Casts the ballots one by one, and returns the outcome when the round is settled or the last ballot is in. */
    private Outcome closedIn(List<Integer> arrival, CouncilRule rule, List<SeatVoteState> last) {
        List<SeatVoteState> now = new ArrayList<>();
        for (SeatVoteState seat : last) {
            now.add(
                    seat.counts() && seat.vote() != null
                            ? new SeatVoteState(seat.chair(), true, false, seat.attending(), null)
                            : seat);
        }
        for (int seat : arrival) {
            now.set(seat, last.get(seat));
            Tally tally = policy.tally(rule, now);
            if (tally.settled()) {
                return tally.outcome();
            }
        }
        return policy.tally(rule, now).outcome();
    }

    private void compare(Text text, Body body) {
        compare(text, body, asked(text).rule, call(text));
    }

    private void compare(Text text, Body body, CouncilRule rule, VoteCall voteCall) {
        RuleOracle oracle = asked(text).oracle;
        Tally tally = policy.tally(rule, voteCall, Rolls.roll(body));
        Result now = oracle.closedNow(body);
        Set<Result> reachable = oracle.reachable(body);
        boolean same = (tally.outcome() == null ? "LAPSED" : tally.outcome().name()).equals(now.name())
                && tally.settled() == (now != Result.LAPSED && reachable.size() == 1)
                && tally.quorumPossible() != reachable.contains(Result.LAPSED);
        for (Tally.Prospect prospect : tally.prospects()) {
            same &= prospect.possible()
                    == reachable.contains(Result.valueOf(prospect.outcome().name()));
        }
        if (!same) {
            assertThat(tally)
                    .as("%s of %s: %s, reachable %s", text, body, now, reachable)
                    .isNull();
        }
    }

    private Asked asked(Text text) {
        if (asked == null || asked.text != text) {
            asked = new Asked(text, new RuleOracle(text), Rolls.rule(text));
        }
        return asked;
    }

    /** A vote by all is a written vote. All others are counted as in a session, where presence is distinct from voting. */
    private static VoteCall call(Text text) {
        return new VoteCall(!text.byAll(), false);
    }

    private void compareNeeded(Text text, Body body) {
        RuleOracle oracle = asked(text).oracle;
        for (Tally.Prospect prospect :
                policy.tally(asked(text).rule, call(text), Rolls.roll(body)).prospects()) {
            if (!prospect.possible()) {
                continue;
            }
            Result wanted = Result.valueOf(prospect.outcome().name());
            int own = oracle.needed(body, Act.valueOf(prospect.outcome().vote().name()), wanted);
            int needed = own < 0 && wanted == Result.RETURNED ? oracle.needed(body, Act.REJECT, wanted) : own;
            assertThat(prospect.by() == null ? -1 : prospect.needed())
                    .as("%s of %s with %s", prospect, body, text)
                    .isEqualTo(needed);
        }
    }
}
