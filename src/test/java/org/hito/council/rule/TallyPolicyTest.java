package org.hito.council.rule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.council.rule.RuleOracle.Act.ABSENT;
import static org.hito.council.rule.RuleOracle.Act.ABSTAIN;
import static org.hito.council.rule.RuleOracle.Act.APPROVE;
import static org.hito.council.rule.RuleOracle.Act.RECUSED;
import static org.hito.council.rule.RuleOracle.Act.RECUSED_AFTER_VOTING;
import static org.hito.council.rule.RuleOracle.Act.REJECT;
import static org.hito.council.rule.RuleOracle.Act.RETURN;
import static org.hito.council.rule.RuleOracle.Act.VACANT;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.hito.council.rule.RuleOracle.Act;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.ResourceBundleMessageSource;

class TallyPolicyTest {

    private final TallyPolicy policy = new TallyPolicy();

    @Test
    void aSettledRoundStaysSettledWhateverIsCastNext() {
        Random random = new Random(7);
        for (int round = 0; round < 3_000; round++) {
            CouncilRule rule = Rolls.rule(Rolls.someRule(random));
            List<SeatVoteState> roll = Rolls.roll(Rolls.some(random, 1 + random.nextInt(12), 12));
            Tally before = policy.tally(rule, roll);
            for (int seat = 0; before.settled() && seat < roll.size(); seat++) {
                SeatVoteState open = roll.get(seat);
                if (open.counts() && open.vote() == null) {
                    List<SeatVoteState> then = new ArrayList<>(roll);
                    then.set(seat, Rolls.voteState(RuleOracle.BALLOTS[random.nextInt(5)], open.chair()));
                    Tally after = policy.tally(rule, then);
                    assertThat(after.settled()).isTrue();
                    assertThat(after.outcome()).isEqualTo(before.outcome());
                }
            }
        }
    }

    @Test
    void aBodyOfOneSeatDecidesAlone() {
        Tally tally = tally(APPROVE);
        assertThat(tally.settled()).isTrue();
        assertThat(tally.outcome()).isEqualTo(Outcome.APPROVED);
    }

    @Test
    void withoutEligibleSeatsThereIsNoOutcome() {
        assertThat(tally().outcome()).isNull();
        assertThat(tally(RECUSED, VACANT, RECUSED_AFTER_VOTING).outcome()).isNull();
        assertThat(tally(RECUSED).settled()).isFalse();
        assertThat(spanish(tally(RECUSED))).containsExactly("Ningún miembro puede votar: hay que convocar de nuevo.");
    }

    @Test
    void abstentionsCountForTheQuorumButNotAsValidVotes() {
        Tally tally = tally(ABSTAIN, ABSTAIN, ABSTAIN);
        assertThat(tally.quorum()).isTrue();
        assertThat(tally.valid()).isZero();
        assertThat(tally.outcome()).isEqualTo(Outcome.RETURNED);
    }

    @Test
    void aRecusalAfterVotingTakesTheBallotAndTheSeatOutOfTheBases() {
        Tally tally = tally(APPROVE, APPROVE, REJECT, RECUSED_AFTER_VOTING, ABSENT);
        assertThat(tally.seats()).isEqualTo(4);
        assertThat(tally.cast()).isEqualTo(3);
        assertThat(tally.count(Vote.REJECT)).isEqualTo(1);
    }

    @Test
    void messagesStateTheVotesNeededForQuorumAndEachOutcome() {
        assertThat(spanish(tally(APPROVE, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT)))
                .containsExactly(
                        "Faltan 3 votos para el quórum.",
                        "Con 3 aprobaciones más queda aprobado.",
                        "Con 4 aprobaciones condicionadas más queda aprobado con condiciones.",
                        "Con 4 votos más por devolver queda devuelto.",
                        "Con 4 rechazos más queda rechazado.");
        assertThat(spanish(tally(APPROVE, REJECT, RETURN, REJECT, ABSENT, ABSENT, ABSENT)))
                .containsExactly(
                        "Hay quórum: han votado 4 de 7 miembros.",
                        "Con 3 aprobaciones más queda aprobado.",
                        "Con 3 aprobaciones condicionadas más queda aprobado con condiciones.",
                        "Con 2 votos más por devolver queda devuelto.",
                        "Con 2 rechazos más queda rechazado.",
                        "Si se cerrara ahora, quedaría devuelto.");
        assertThat(spanish(tally(APPROVE, APPROVE, APPROVE, APPROVE, ABSENT, ABSENT, ABSENT)))
                .containsExactly(
                        "Hay quórum: han votado 4 de 7 miembros.",
                        "Queda aprobado: los votos que faltan ya no lo cambian.");
    }

    @Test
    void everySentenceExistsInBothLanguages() {
        Random random = new Random(3);
        for (int round = 0; round < 3_000; round++) {
            CouncilRule rule = Rolls.rule(Rolls.someRule(random));
            List<SeatVoteState> roll = Rolls.roll(Rolls.some(random, 1 + random.nextInt(7), 7));
            Tally tally = policy.tally(rule, new VoteCall(random.nextBoolean(), false), roll);
            for (RuleMessage ruleMessage : concat(tally.reasons(), tally.verdict(), rule.inWords())) {
                assertThat(ruleMessage.in(texts(), Locale.ROOT)).doesNotContain("{");
                assertThat(ruleMessage.in(texts(), Locale.ENGLISH)).isNotEqualTo(ruleMessage.in(texts(), Locale.ROOT));
            }
        }
        for (RulePack pack : RulePack.values()) {
            assertThat(pack.rule().inWords())
                    .isNotEmpty()
                    .allSatisfy(ruleMessage -> assertThat(ruleMessage.in(texts(), Locale.ENGLISH))
                            .isNotEqualTo(ruleMessage.in(texts(), Locale.ROOT)));
        }
    }

    @Test
    void reportsAQuorumThatTheRemainingSeatsCannotReach() {
        CouncilRule rule = new CouncilRule("simple", new HeadCount(3), Share.HALF, false, 5);
        Tally tally = policy.tally(rule, roll(List.of(APPROVE, ABSENT, RECUSED, RECUSED)));
        assertThat(tally.quorumPossible()).isFalse();
        assertThat(tally.settled()).isFalse();
        assertThat(spanish(tally))
                .containsExactly("Ya no puede haber quórum: se requieren 3 y solo quedan 2 miembros que pueden votar.");
    }

    @Test
    void inABoardTheMajorityIsThatOfItsMembersAndNotOfThosePresent() {
        CouncilRule board = RulePack.COMMERCIAL_CODE_BOARDS.rule();
        VoteCall session = new VoteCall(true, false);
        List<Act> five = List.of(APPROVE, APPROVE, APPROVE, REJECT, REJECT, ABSENT);
        assertThat(policy.tally(board, session, roll(five)).outcome()).isEqualTo(Outcome.RETURNED);
        List<Act> four = List.of(APPROVE, APPROVE, APPROVE, APPROVE, ABSENT, ABSENT);
        assertThat(policy.tally(board, session, roll(four)).outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(policy.tally(board, roll(four)).outcome()).isNull();
        assertThat(policy.tally(board, roll(four)).quorumNeeded()).isEqualTo(6);
    }

    @Test
    void fourOfSixReachAtLeastTwoThirdsAndAreNotMoreThanTwoThirds() {
        List<SeatVoteState> six = roll(List.of(APPROVE, APPROVE, APPROVE, APPROVE, REJECT, REJECT));

        assertThat(policy.tally(majority(">=2/3"), six).outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(policy.tally(majority("2/3"), six).outcome()).isEqualTo(Outcome.RETURNED);
        assertThat(words(majority(">=2/3"))).contains("Se decide con al menos 2/3 de los votos");
        assertThat(words(majority("2/3"))).contains("Se decide con más de 2/3 de los votos");
    }

    private static CouncilRule majority(String share) {
        return new CouncilRule("simple", Share.HALF, VoteRequirement.of(share), false, 5);
    }

    private static String words(CouncilRule rule) {
        return rule.inWords().stream()
                .map(ruleMessage -> ruleMessage.in(texts(), Locale.ROOT))
                .collect(Collectors.joining(" "));
    }

    @Test
    void aSecondCallMayHaveAQuorumOfItsOwn() {
        CouncilRule simple = CouncilRule.SIMPLE;
        CouncilRule rule = new CouncilRule(
                "simple",
                simple.quorum(),
                simple.quorumBy(),
                false,
                new HeadCount(2),
                simple.threshold(),
                simple.thresholdOf(),
                0,
                null,
                false,
                false,
                BallotsShown.AT_CLOSING,
                5,
                5,
                false,
                WaivedBy.BODY);
        List<SeatVoteState> roll = roll(List.of(APPROVE, APPROVE, ABSENT, ABSENT, ABSENT, ABSENT, ABSENT));
        assertThat(policy.tally(rule, roll).outcome()).isNull();
        assertThat(policy.tally(rule, new VoteCall(false, true), roll).outcome())
                .isEqualTo(Outcome.APPROVED);
    }

    private static List<RuleMessage> concat(List<RuleMessage> a, List<RuleMessage> b, List<RuleMessage> c) {
        List<RuleMessage> all = new ArrayList<>(a);
        all.addAll(b);
        all.addAll(c);
        return all;
    }

    private Tally tally(Act... acts) {
        return policy.tally(CouncilRule.SIMPLE, roll(List.of(acts)));
    }

    private static List<SeatVoteState> roll(List<Act> acts) {
        List<SeatVoteState> roll = new ArrayList<>();
        for (Act act : acts) {
            roll.add(Rolls.voteState(act, roll.isEmpty()));
        }
        return roll;
    }

    private static List<String> spanish(Tally tally) {
        return tally.reasons().stream()
                .map(ruleMessage -> ruleMessage.in(texts(), Locale.ROOT))
                .toList();
    }

    private static ResourceBundleMessageSource texts() {
        ResourceBundleMessageSource texts = new ResourceBundleMessageSource();
        texts.setBasename("i18n/council");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
        return texts;
    }
}
