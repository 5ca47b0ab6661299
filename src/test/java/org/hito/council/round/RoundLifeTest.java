package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.council.round.CouncilFixture.ballot;
import static org.hito.council.rule.Vote.ABSTAIN;
import static org.hito.council.rule.Vote.APPROVE;
import static org.hito.council.rule.Vote.APPROVE_WITH_CONDITIONS;
import static org.hito.council.rule.Vote.REJECT;
import static org.hito.council.rule.Vote.RETURN;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.round.lifecycle.CloseRound;
import org.hito.council.round.lifecycle.RoundLapsed;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Share;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.event.InitiativeClosed;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.platform.MovableClock;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.event.ApplicationEvents;
import org.springframework.test.context.event.RecordApplicationEvents;

@HitoTest
@RecordApplicationEvents
class RoundLifeTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    ApplicationEvents events;

    @Autowired
    MovableClock clock;

    @Autowired
    ManagementService management;

    @Autowired
    CastBallot castBallot;

    @Autowired
    CouncilCommands councils;

    @Autowired
    RoundAccess access;

    @Test
    void aRoundOpensWithAFrozenRollAndATaskForEverySeat() {
        SubmittedMilestone council = fixture.council(7);
        Round round = fixture.last(council);
        assertThat(round.number()).isEqualTo(1);
        assertThat(round.roll()).hasSize(7).allMatch(RollSeat::mayVote);
        assertThat(fixture.openTasks(council)).isEqualTo(7);
        assertThat(fixture.tokens(council)).contains("UserTask_VoteOnMilestone");
        assertThat(fixture.auditEvents(council)).containsExactly("council.item-submitted", "council.round-opened");
        fixture.run(council.admin(), () -> councils.vacate(council.seats().get(3)));
        assertThatThrownBy(() -> fixture.vote(council, 3, APPROVE)).isInstanceOf(NotAllowed.class);
        assertThat(fixture.last(council).tally().seats()).isEqualTo(7);
    }

    @Test
    void decisiveBallotClosesTheRoundAndLeavesTheRestUncast() {
        SubmittedMilestone council = fixture.council(7);
        for (int member = 0; member < 3; member++) {
            fixture.vote(council, member, APPROVE);
        }
        assertThat(fixture.last(council).open()).isTrue();
        assertThat(fixture.openTasks(council)).isEqualTo(4);
        fixture.vote(council, 3, APPROVE);
        Round round = fixture.last(council);
        assertThat(round.end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(round.end().by()).isEqualTo(EndedBy.SETTLED);
        assertThat(round.tally().uncast()).isEqualTo(3);
        assertThat(fixture.openTasks(council)).isZero();
        assertThat(fixture.state(council)).isEqualTo("COMPLETED");
        assertThat(events.stream(RoundClosed.class)).isNotEmpty();
    }

    @Test
    void ballotCanBeChangedWhileOpenAndTheChangeCanDecideTheRound() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 0, APPROVE);
        fixture.vote(council, 1, REJECT);
        assertThat(fixture.last(council).open()).isTrue();
        fixture.vote(council, 1, APPROVE);
        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(fixture.state(council)).isEqualTo("COMPLETED");
        assertThat(fixture.auditEvents(council)).contains("council.ballot-changed", "council.round-closed");
        assertThatThrownBy(() -> fixture.vote(council, 2, REJECT)).isInstanceOf(StateConflict.class);
    }

    @Test
    void conditionsOfConditionalApprovalsAreMergedInTheClosingEvent() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 0, APPROVE_WITH_CONDITIONS);
        fixture.vote(council, 1, APPROVE_WITH_CONDITIONS);
        RoundClosed closed = events.stream(RoundClosed.class).findFirst().orElseThrow();
        assertThat(closed.outcome()).isEqualTo(Outcome.APPROVED_WITH_CONDITIONS);
        assertThat(closed.conditions()).containsExactly(new Condition("Firmar el convenio", LocalDate.of(2031, 5, 1)));
        assertThat(closed.remarks()).hasSize(2);
    }

    @Test
    void aReturnedItemCarriesItsRemarks() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 0, RETURN);
        fixture.vote(council, 1, RETURN);
        RoundClosed closed = events.stream(RoundClosed.class).findFirst().orElseThrow();
        assertThat(closed.outcome()).isEqualTo(Outcome.RETURNED);
        assertThat(closed.remarks()).extracting(Remark::grounds).containsOnly("Por estas razones");
    }

    @Test
    void recusalCompletesTheTaskReducesTheSeatCountAndBlocksDocuments() {
        SubmittedMilestone council = fixture.council(3);
        UUID member = council.members().get(2);
        fixture.run(member, () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        assertThat(fixture.openTasks(council)).isEqualTo(2);
        assertThat(fixture.last(council).tally().seats()).isEqualTo(2);
        assertThatThrownBy(() -> fixture.vote(council, 2, APPROVE)).isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> fixture.run(member, () -> access.requireDocumentAccess(council.item())))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> fixture.run(member, () -> access.requireDossierAccess(council.initiative())))
                .isInstanceOf(NotAllowed.class);
        fixture.run(council.chair(), () -> access.requireDocumentAccess(council.item()));
        fixture.run(council.chair(), () -> access.requireDossierAccess(council.initiative()));
    }

    @Test
    void recusalAfterVotingWithdrawsTheBallotAndCanDecideTheRound() {
        SubmittedMilestone council = fixture.council(4);
        fixture.vote(council, 0, APPROVE);
        fixture.vote(council, 1, APPROVE);
        fixture.vote(council, 2, REJECT);
        assertThat(fixture.last(council).open()).isTrue();
        fixture.run(
                council.members().get(2),
                () -> councils.recuse(fixture.last(council).id(), "Me di cuenta tarde"));
        Round round = fixture.last(council);
        assertThat(round.end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(round.roll().get(2).ballot()).isNotNull();
        assertThat(round.roll().get(2).ballot().withdrawnAt()).isNotNull();
        assertThat(fixture.state(council)).isEqualTo("COMPLETED");
    }

    @Test
    void recusalOfTheLastSeatCreatesATaskToCallANewRound() {
        SubmittedMilestone council = fixture.council(2);
        for (UUID member : council.members()) {
            fixture.run(member, () -> councils.recuse(fixture.last(council).id(), "Impedimento"));
        }
        assertThat(fixture.last(council).end().by()).isEqualTo(EndedBy.NOBODY_LEFT);
        assertThat(fixture.tokens(council)).containsExactly("UserTask_CallAgain");
        assertThat(fixture.openTasks(council)).isEqualTo(1);
    }

    @Test
    void bodyWithoutSeatsImmediatelyGetsATaskToCallANewRound() {
        SubmittedMilestone council = fixture.council(0);
        assertThat(fixture.last(council).nobodyLeft()).isTrue();
        assertThat(fixture.tokens(council)).containsExactly("UserTask_CallAgain");
    }

    @Test
    void atTheDeadlineTheRoundClosesWithWhatWasCast() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 0, APPROVE);
        fixture.vote(council, 1, REJECT);
        clock.moveTo(fixture.last(council).deadline().plus(Duration.ofSeconds(2)));
        assertThatThrownBy(() -> fixture.vote(council, 2, APPROVE)).isInstanceOf(StateConflict.class);
        runDueTimer();
        Round round = fixture.last(council);
        assertThat(round.end().by()).isEqualTo(EndedBy.DEADLINE);
        assertThat(round.end().outcome()).isEqualTo(Outcome.RETURNED);
        assertThat(fixture.state(council)).isEqualTo("COMPLETED");
    }

    @Test
    void withoutAQuorumAtTheDeadlineTheRoundLapsesAndAnotherOpens() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 0, APPROVE);
        clock.moveTo(fixture.last(council).deadline().plus(Duration.ofSeconds(2)));
        runDueTimer();
        Round round = fixture.last(council);
        assertThat(round.number()).isEqualTo(2);
        assertThat(round.open()).isTrue();
        assertThat(round.tally().cast()).isZero();
        assertThat(fixture.openTasks(council)).isEqualTo(3);
        assertThat(events.stream(RoundLapsed.class)).isNotEmpty();
    }

    @Test
    void theChairClosesAtAnyTimeAndBelowTheQuorumItLapses() {
        SubmittedMilestone council = fixture.council(5);
        fixture.vote(council, 1, APPROVE);
        assertThatThrownBy(() -> fixture.run(
                        council.members().get(1),
                        () -> councils.close(fixture.last(council).id(), null)))
                .isInstanceOf(NotAllowed.class);
        CloseRound.Ended first = fixture.as(
                council.chair(), () -> councils.close(fixture.last(council).id(), "Urge"));
        assertThat(first.ending()).isEqualTo(CloseRound.Ending.LAPSED);
        assertThat(fixture.last(council).number()).isEqualTo(2);
        fixture.vote(council, 1, APPROVE);
        fixture.vote(council, 2, APPROVE);
        fixture.vote(council, 3, ABSTAIN);
        if (fixture.last(council).open()) {
            fixture.run(
                    council.chair(), () -> councils.close(fixture.last(council).id(), null));
        }
        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
    }

    @Test
    void anAdjournedRoundWaitsAndIsResumedByTheChairWithANewOne() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 1, APPROVE);
        UUID first = fixture.last(council).id();
        fixture.run(council.chair(), () -> councils.adjourn(first, "Falta un estudio", null));
        assertThat(fixture.last(council).end().status()).isEqualTo(RoundStatus.HELD);
        assertThat(fixture.openTasks(council)).isZero();
        assertThatThrownBy(() -> fixture.vote(council, 1, REJECT)).isInstanceOf(StateConflict.class);
        fixture.run(council.chair(), () -> councils.resume(first));
        assertThat(fixture.last(council).number()).isEqualTo(2);
        assertThat(fixture.openTasks(council)).isEqualTo(3);
        assertThatThrownBy(() -> fixture.run(council.chair(), () -> councils.resume(first)))
                .isInstanceOf(StateConflict.class);
        assertThat(fixture.auditEvents(council)).contains("council.round-adjourned", "council.round-resumed");
    }

    @Test
    void currentChairNotTheFormerOneReopensAndResumesEndedRounds() {
        SubmittedMilestone council = fixture.council(3);
        UUID strategic = fixture.strategic(council, "Priorizar la logística");
        for (int member : List.of(0, 1)) {
            fixture.run(
                    council.members().get(member),
                    () -> fixture.cast(fixture.last(strategic).id(), APPROVE));
        }
        UUID decided = fixture.last(strategic).id();
        UUID adjourned = fixture.last(council).id();
        fixture.run(council.chair(), () -> councils.adjourn(adjourned, "Falta un estudio", null));
        UUID next = fixture.person("presidenta", null);
        fixture.run(
                council.admin(),
                () -> councils.giveSeat(council.seats().get(0), next, LocalDate.now(clock.withZone(TestClock.ZONE))));

        assertThatThrownBy(() -> fixture.run(council.chair(), () -> councils.reopen(decided, "Cambió el mercado")))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> fixture.run(council.chair(), () -> councils.resume(adjourned)))
                .isInstanceOf(NotAllowed.class);

        fixture.run(next, () -> councils.resume(adjourned));
        assertThat(fixture.last(council).number()).isEqualTo(2);
        UUID again = fixture.as(next, () -> councils.reopen(decided, "Cambió el mercado"));
        assertThat(fixture.last(again).open()).isTrue();
    }

    @Test
    void aRoundAdjournedToADayIsCalledAgainOnThatDay() {
        SubmittedMilestone council = fixture.council(3);
        LocalDate day = TestClock.today().plusDays(20);
        fixture.run(
                council.chair(), () -> councils.adjourn(fixture.last(council).id(), "Falta un estudio", day));
        clock.moveTo(day.atTime(0, 1).atZone(TestClock.ZONE).toInstant());
        runDueTimer();
        assertThat(fixture.last(council).number()).isEqualTo(2);
        assertThat(fixture.last(council).open()).isTrue();
    }

    @Test
    void recusalAppliesToTheNextRoundOfTheMatter() {
        SubmittedMilestone council = fixture.council(3);
        fixture.run(
                council.members().get(2),
                () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
        assertThat(fixture.last(council).number()).isEqualTo(2);
        assertThat(fixture.last(council).roll().get(2).recused()).isTrue();
        assertThat(fixture.openTasks(council)).isEqualTo(2);
    }

    @Test
    void recusalAppliesToAResubmissionOfTheMilestone() {
        SubmittedMilestone first = fixture.council(4);
        fixture.run(
                first.members().get(3),
                () -> councils.recuse(fixture.last(first).id(), "Mi empresa se beneficia"));
        fixture.vote(first, 0, RETURN);
        fixture.vote(first, 1, RETURN);
        assertThat(fixture.last(first).end().outcome()).isEqualTo(Outcome.RETURNED);

        SubmittedMilestone again = fixture.resubmit(first);

        assertThat(fixture.last(again).number()).isEqualTo(1);
        assertThat(fixture.last(again).roll()).extracting(RollSeat::recused).containsExactly(false, false, false, true);
        assertThat(fixture.openTasks(again)).isEqualTo(3);
        assertThatThrownBy(() -> fixture.run(first.members().get(3), () -> access.requireDocumentAccess(again.item())))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void ballotsAreAttributedToVotersAndAutomaticClosingToTheProcess() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 0, APPROVE);
        fixture.vote(council, 1, APPROVE);
        assertThat(fixture.actingUsers(council, "council.ballot-cast")).containsExactly("PERSON null", "PERSON null");
        assertThat(fixture.actingUsers(council, "council.round-closed"))
                .containsExactly("PROCESS " + council.members().get(1));

        SubmittedMilestone byHand = fixture.council(3);
        fixture.vote(byHand, 1, APPROVE);
        fixture.vote(byHand, 2, REJECT);
        fixture.run(byHand.chair(), () -> councils.close(fixture.last(byHand).id(), "Urge"));
        assertThat(fixture.actingUsers(byHand, "council.round-closed")).containsExactly("PERSON null");
    }

    @Test
    void aSeatOfAPartyIsProposedForRecusalButNotRecused() {
        SubmittedMilestone council = fixture.council(3, CouncilRule.SIMPLE, List.of("entidad 2"));
        assertThat(fixture.last(council).roll())
                .extracting(RollSeat::interested)
                .containsExactly(false, true, false);
        assertThat(fixture.last(council).roll()).isNotEmpty().allMatch(RollSeat::mayVote);
    }

    @Test
    void votingIsBlockedWhileTheInitiativeIsOnHold() {
        SubmittedMilestone council = fixture.council(3);
        fixture.status(council.initiative(), InitiativeStatus.ON_HOLD);
        assertThatThrownBy(() -> fixture.vote(council, 1, APPROVE)).isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> fixture.run(
                        council.chair(),
                        () -> councils.close(fixture.last(council).id(), null)))
                .isInstanceOf(StateConflict.class);
        assertThat(fixture.last(council).tally().cast()).isZero();
    }

    @Test
    void roundIsNotFoundForOutsiders() {
        SubmittedMilestone council = fixture.council(3);
        UUID round = fixture.last(council).id();
        UUID stranger = fixture.person("stranger", null);
        assertThatThrownBy(() -> fixture.run(stranger, () -> access.visible(round)))
                .isInstanceOf(NotFound.class);
        assertThatThrownBy(() -> fixture.run(stranger, () -> castBallot.execute(round, ballot(APPROVE))))
                .isInstanceOf(NotFound.class);
        assertThatThrownBy(() -> fixture.run(council.admin(), () -> access.visible(round)))
                .isInstanceOf(NotFound.class);
        assertThatThrownBy(() -> fixture.run(council.director(), () -> castBallot.execute(round, ballot(APPROVE))))
                .isInstanceOf(NotAllowed.class);
        UUID auditor = fixture.person("auditor", "AUDITOR");
        fixture.run(auditor, () -> access.visible(round));
        assertThatThrownBy(() -> fixture.run(auditor, () -> castBallot.execute(round, ballot(APPROVE))))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void theTimeOnHoldIsGivenBackToTheOpenRound() {
        SubmittedMilestone council = fixture.council(3);
        Instant deadline = fixture.last(council).deadline();
        fixture.publishEvent(new InitiativeResumed(council.initiative(), Duration.ofDays(30)));
        Instant moved = fixture.last(council).deadline();
        assertThat(moved).isAfterOrEqualTo(deadline.plus(Duration.ofDays(30)));
        assertThat(moved).isBefore(deadline.plus(Duration.ofDays(36)));
        assertThat(fixture.taskDueDates(council)).containsOnly(moved);
        assertThat(management.createJobQuery().timers().list())
                .anyMatch(job -> job.getDuedate().toInstant().equals(moved));
        assertThat(fixture.auditEvents(council)).contains("council.deadline-moved");
    }

    @Test
    void aWithdrawnInitiativeLeavesNoRoundOpen() {
        SubmittedMilestone council = fixture.council(3);
        fixture.vote(council, 1, APPROVE);
        fixture.publishEvent(new InitiativeClosed(council.initiative()));
        assertThat(fixture.last(council).end().status()).isEqualTo(RoundStatus.WITHDRAWN);
        assertThatThrownBy(() -> fixture.vote(council, 2, APPROVE)).isInstanceOf(StateConflict.class);
    }

    @Test
    void aDirectorWhoHoldsASeatNeverVotesOnTheOwnItem() {
        SubmittedMilestone council = fixture.council(4);
        fixture.run(council.admin(), () -> {
            councils.vacate(council.seats().get(3));
            councils.giveSeat(
                    council.seats().get(3), council.director(), LocalDate.now(clock.withZone(TestClock.ZONE)));
        });
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
        Round round = fixture.last(council);
        assertThat(round.roll().get(3).recusal().kind()).isEqualTo(RecusalKind.OWN_ITEM);
        assertThat(round.tally().seats()).isEqualTo(3);
        assertThatThrownBy(() -> fixture.run(council.director(), () -> castBallot.execute(round.id(), ballot(APPROVE))))
                .isInstanceOf(NotAllowed.class);
        fixture.run(council.director(), () -> access.requireDocumentAccess(council.item()));
    }

    @Test
    void theChairBreaksATieWhereTheRuleSaysSo() {
        CouncilRule rule = new CouncilRule("simple", Share.HALF, Share.HALF, true, 5);
        SubmittedMilestone council = fixture.council(2, rule, List.of());
        fixture.vote(council, 1, REJECT);
        fixture.vote(council, 0, APPROVE);
        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
    }

    @Test
    void aRuleThatChangesLeavesAnOpenRoundAsItWas() {
        SubmittedMilestone council = fixture.council(3);
        CouncilRule strict = new CouncilRule("simple", Share.of("3/4"), Share.of("3/4"), false, 2);
        fixture.run(council.admin(), () -> councils.changeRule(council.body(), strict));
        assertThat(fixture.last(council).rule()).isEqualTo(CouncilRule.SIMPLE);
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
        assertThat(fixture.last(council).rule()).isEqualTo(strict);
    }

    private void runDueTimer() {
        var jobs = management.createJobQuery().timers().executable().list();
        assertThat(jobs).isNotEmpty();
        jobs.forEach(job -> management.executeJob(job.getId()));
    }
}
