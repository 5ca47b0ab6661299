package org.hito.council.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import org.hito.council.item.SupersededDecisions;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.HeadCount;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.RulePack;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Share;
import org.hito.council.rule.Vote;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.MovableClock;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Tests the dated versions of a body's rules, the rule that a round freezes, and bodies that belong to one initiative. */
@HitoTest
class RuleVersionTest {

    private static final ZoneId BOGOTA = ZoneId.of("America/Bogota");

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    RuleVersions versions;

    @Autowired
    Bodies bodies;

    @Autowired
    CouncilCommands councils;

    @Autowired
    SupersededDecisions supersededDecisions;

    @Autowired
    org.hito.initiative.Initiatives initiatives;

    @Autowired
    MovableClock clock;

    @Test
    void newRuleVersionTakesEffectOnItsStartDate() {
        SubmittedMilestone council = fixture.council(3);
        LocalDate today = LocalDate.now(clock.withZone(BOGOTA));
        CouncilRule board = RulePack.COMMERCIAL_CODE_BOARDS.rule();
        fixture.run(council.admin(), () -> councils.changeRule(council.body(), board, today.plusDays(10)));
        assertThat(bodies.get(council.body()).rule()).isEqualTo(CouncilRule.SIMPLE);
        assertThat(bodies.get(council.body()).ruleVersion()).isEqualTo(1);
        clock.moveTo(today.plusDays(10).atTime(0, 1).atZone(BOGOTA).toInstant());
        assertThat(bodies.get(council.body()).rule()).isEqualTo(board);
        assertThat(bodies.get(council.body()).ruleVersion()).isEqualTo(2);
        assertThat(versions.of(council.body())).extracting(RuleVersion::version).containsExactly(2, 1);
        assertThat(versions.of(council.body()).get(0).madeBy()).isEqualTo(council.admin());
    }

    @Test
    void newerRuleVersionOverridesAScheduledOne() {
        SubmittedMilestone council = fixture.council(3);
        LocalDate today = LocalDate.now(clock.withZone(BOGOTA));
        CouncilRule strict = new CouncilRule("simple", Share.of("3/4"), Share.HALF, false, 2);
        fixture.run(council.admin(), () -> {
            councils.changeRule(council.body(), RulePack.COMMERCIAL_CODE_BOARDS.rule(), today.plusDays(10));
            councils.changeRule(council.body(), strict, today.plusDays(2));
        });
        clock.moveTo(today.plusDays(12).atStartOfDay(BOGOTA).toInstant());
        assertThat(bodies.get(council.body()).rule()).isEqualTo(strict);
    }

    @Test
    void unchangedRuleAddsNoVersionAndAPastStartDateIsRejected() {
        SubmittedMilestone council = fixture.council(3);
        LocalDate today = LocalDate.now(clock.withZone(BOGOTA));
        fixture.run(council.admin(), () -> councils.changeRule(council.body(), CouncilRule.SIMPLE));
        assertThat(versions.of(council.body())).hasSize(1);
        assertThatThrownBy(() -> fixture.run(
                        council.admin(),
                        () -> councils.changeRule(council.body(), Rules.withSubstitutes(), today.minusDays(3))))
                .isInstanceOf(BadInput.class);
        for (UUID other : List.of(council.chair(), council.director(), fixture.person("auditor", "AUDITOR"))) {
            assertThatThrownBy(() -> fixture.run(other, () -> councils.changeRule(council.body(), CouncilRule.SIMPLE)))
                    .isInstanceOf(NotAllowed.class);
        }
    }

    @Test
    void roundKeepsTheRuleVersionInForceWhenItOpened() {
        SubmittedMilestone council = fixture.council(3);
        fixture.run(council.admin(), () -> councils.changeRule(council.body(), Rules.withSubstitutes()));
        assertThat(fixture.last(council).ruleVersion()).isEqualTo(1);
        again(council);
        assertThat(fixture.last(council).ruleVersion()).isEqualTo(2);
        assertThat(fixture.last(council).rule()).isEqualTo(Rules.withSubstitutes());
    }

    @Test
    void aCallThatLapsedIsFollowedByASecondCallWithItsOwnQuorum() {
        SubmittedMilestone council = fixture.council(5, Rules.secondCall(new HeadCount(1)), List.of());
        assertThat(fixture.last(council).call().second()).isFalse();
        fixture.vote(council, 1, Vote.APPROVE);
        again(council);
        assertThat(fixture.last(council).call().second()).isTrue();
        fixture.run(
                council.chair(), () -> councils.adjourn(fixture.last(council).id(), "Falta un estudio", null));
        fixture.run(council.chair(), () -> councils.resume(fixture.last(council).id()));
        assertThat(fixture.last(council).call().second()).isTrue();
        fixture.vote(council, 1, Vote.APPROVE);
        again(council);
        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
    }

    @Test
    void anAdjournedFirstCallStaysAFirstCall() {
        SubmittedMilestone council = fixture.council(3);
        fixture.run(
                council.chair(), () -> councils.adjourn(fixture.last(council).id(), "Falta un estudio", null));
        fixture.run(council.chair(), () -> councils.resume(fixture.last(council).id()));
        assertThat(fixture.last(council).call().second()).isFalse();
    }

    @Test
    void reopeningADecisionCreatesAMatterThatSupersedesIt() {
        SubmittedMilestone council = fixture.council(3);
        UUID item = fixture.strategic(council, "Sede de la feria " + UUID.randomUUID());
        UUID first = fixture.last(item).id();
        assertThatThrownBy(() -> fixture.run(council.chair(), () -> councils.reopen(first, "Cambió el costo")))
                .isInstanceOf(StateConflict.class);
        decide(council, item);
        assertThatThrownBy(() -> fixture.run(council.members().get(1), () -> councils.reopen(first, "Cambió el costo")))
                .isInstanceOf(NotAllowed.class);
        UUID again = fixture.as(council.chair(), () -> councils.reopen(first, "Cambió el costo"));
        assertThat(fixture.last(again).open()).isTrue();
        assertThat(fixture.last(item).end().outcome()).isEqualTo(Outcome.APPROVED);
        SupersededDecisions.Links links = supersededDecisions.of(List.of(item, again));
        assertThat(links.later().get(item).item()).isEqualTo(again);
        assertThat(links.earlier().get(again).round()).isEqualTo(first);
        assertThatThrownBy(() -> fixture.run(council.chair(), () -> councils.reopen(first, "Otra vez")))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void aMilestoneIsNotReopenedByHand() {
        SubmittedMilestone council = fixture.council(1);
        fixture.vote(council, 0, Vote.APPROVE);
        assertThatThrownBy(() -> fixture.run(
                        council.chair(),
                        () -> councils.reopen(fixture.last(council).id(), "Otra vez")))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void initiativeGetsItsOwnCouncilOnlyBetweenRoundsAndOnlyOneAdvisoryCouncil() {
        SubmittedMilestone council = fixture.council(1);
        assertThatThrownBy(() -> body(council, BodyKind.PROMOTER_COUNCIL)).isInstanceOf(StateConflict.class);
        fixture.vote(council, 0, Vote.APPROVE);
        UUID own = body(council, BodyKind.PROMOTER_COUNCIL);
        assertThat(initiatives.get(council.initiative()).body()).isEqualTo(own);
        UUID advisers = body(council, BodyKind.ADVISORY_COUNCIL);
        assertThat(initiatives.get(council.initiative()).advisoryBody()).isEqualTo(advisers);
        assertThatThrownBy(() -> body(council, BodyKind.ADVISORY_COUNCIL)).isInstanceOf(StateConflict.class);
        UUID committee = body(council, BodyKind.COMMITTEE);
        assertThat(bodies.get(committee).initiative()).isEqualTo(council.initiative());
        assertThat(initiatives.get(council.initiative()).body()).isEqualTo(own);
        assertThat(fixture.auditEvents(council)).contains("council.body-named");
        for (int seat = 1; seat <= 9; seat++) {
            String firm = "Empresa " + seat;
            community.addParticipant(council.initiative(), firm, ActorKind.FIRM);
            fixture.as(council.admin(), () -> councils.addSeat(advisers, Position.MEMBER, firm, Sector.PRIVATE));
        }
        community.addParticipant(council.initiative(), "Empresa 10", ActorKind.FIRM);
        assertThatThrownBy(() -> fixture.as(
                        council.admin(),
                        () -> councils.addSeat(advisers, Position.MEMBER, "Empresa 10", Sector.PRIVATE)))
                .isInstanceOf(StateConflict.class)
                .hasMessageContaining("problem.nine-advisers");
    }

    private UUID body(SubmittedMilestone council, BodyKind kind) {
        return fixture.as(
                council.admin(),
                () -> councils.addBody(kind, kind + " " + UUID.randomUUID(), CouncilRule.SIMPLE, council.initiative()));
    }

    private void decide(SubmittedMilestone council, UUID item) {
        for (int member = 0; fixture.last(item).open(); member++) {
            fixture.run(
                    council.members().get(member),
                    () -> fixture.cast(fixture.last(item).id(), Vote.APPROVE));
        }
    }

    private void again(SubmittedMilestone council) {
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
    }
}
