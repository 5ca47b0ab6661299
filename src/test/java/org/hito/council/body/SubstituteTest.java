package org.hito.council.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.council.round.CouncilFixture.ballot;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.RollSeat;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.testing.TestClock;
import org.hito.workflow.task.MyTasks;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Tests substitutes: they need a rule that allows them, are dated, are recorded with whom they replace, and never give a
 * seat a second ballot.
 */
@HitoTest
class SubstituteTest {

    private static final LocalDate SINCE = LocalDate.of(2024, 1, 1);

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    Clock clock;

    @Autowired
    CastBallot castBallot;

    @Autowired
    CouncilCommands councils;

    @Autowired
    RoundAccess access;

    @Autowired
    MyTasks myTasks;

    @Autowired
    Bodies bodies;

    @Test
    void aSubstituteFindsTheTaskVotesForTheHolderAndItIsRecorded() {
        SubmittedMilestone council = fixture.council(3, Rules.withSubstitutes(), List.of());
        UUID substitute = substitute(council, 1);
        again(council);
        assertThat(fixture.as(
                        substitute,
                        () -> myTasks.page(council.initiative(), MyTasks.Scope.BOTH, null, 5)
                                .items()))
                .hasSize(1);
        fixture.run(substitute, () -> castBallot.execute(fixture.last(council).id(), ballot(Vote.REJECT)));
        RollSeat seat = fixture.last(council).roll().get(1);
        assertThat(seat.ballot().person()).isEqualTo(substitute);
        assertThat(seat.votedBySubstitute()).isTrue();
        assertThat(fixture.openTasks(council)).isEqualTo(2);
        assertThat(fixture.auditEvents(council)).contains("council.ballot-cast-for");
        fixture.run(substitute, () -> castBallot.execute(fixture.last(council).id(), ballot(Vote.RETURN)));
        assertThat(fixture.auditEvents(council)).contains("council.ballot-changed-for");
        assertThat(fixture.last(council).tally().cast()).isEqualTo(1);
    }

    @Test
    void tenureCannotStartBeforeThatOfTheCurrentHolder() {
        SubmittedMilestone council = fixture.council(3);
        UUID seat = council.seats().get(1);
        UUID next = fixture.person("siguiente", null);
        fixture.run(council.admin(), () -> councils.giveSeat(seat, next, LocalDate.of(2024, 1, 1)));
        UUID later = fixture.person("tercera", null);

        assertThatThrownBy(() ->
                        fixture.run(council.admin(), () -> councils.giveSeat(seat, later, LocalDate.of(2023, 12, 31))))
                .isInstanceOf(StateConflict.class);

        assertThat(bodies.seats(council.body()).get(1).holder()).isEqualTo(next);
        fixture.run(council.admin(), () -> councils.giveSeat(seat, later, LocalDate.of(2024, 1, 1)));
        assertThat(bodies.seats(council.body()).get(1).holder()).isEqualTo(later);
    }

    @Test
    void aRecusedMemberDoesNotComeBackAsTheSubstituteOfAnother() {
        SubmittedMilestone council = fixture.council(4, Rules.withSubstitutes(), List.of());
        UUID recused = council.members().get(3);
        fixture.run(recused, () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        fixture.run(council.admin(), () -> {
            councils.vacate(council.seats().get(3));
            councils.giveSubstitute(
                    council.seats().get(1), recused, LocalDate.now(clock.withZone(TestClock.ZONE)), null);
        });
        again(council);

        assertThat(fixture.last(council).number()).isEqualTo(2);
        assertThat(fixture.last(council).roll().get(1).substitute()).isNull();
        assertThatThrownBy(() -> fixture.run(
                        recused, () -> castBallot.execute(fixture.last(council).id(), ballot(Vote.APPROVE))))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void onlyTheFirstOfHolderAndSubstituteToVoteMayVote() {
        SubmittedMilestone council = fixture.council(5, Rules.withSubstitutes(), List.of());
        UUID first = substitute(council, 1);
        UUID second = substitute(council, 2);
        again(council);
        UUID round = fixture.last(council).id();
        fixture.run(first, () -> castBallot.execute(round, ballot(Vote.APPROVE)));
        assertThatThrownBy(() -> fixture.vote(council, 1, Vote.REJECT)).isInstanceOf(StateConflict.class);
        fixture.vote(council, 2, Vote.APPROVE);
        assertThatThrownBy(() -> fixture.run(second, () -> castBallot.execute(round, ballot(Vote.REJECT))))
                .isInstanceOf(StateConflict.class);
        assertThat(fixture.last(council).tally().cast()).isEqualTo(2);
    }

    @Test
    void substituteCannotRecuseOrChairAndLosesAccessWhenTheHolderIsRecused() {
        SubmittedMilestone council = fixture.council(4, Rules.withSubstitutes(), List.of());
        UUID ofChair = substitute(council, 0);
        UUID ofMember = substitute(council, 1);
        again(council);
        UUID round = fixture.last(council).id();
        assertThatThrownBy(() -> fixture.run(ofMember, () -> councils.recuse(round, "Impedimento")))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> fixture.run(ofChair, () -> councils.close(round, null)))
                .isInstanceOf(NotAllowed.class);
        fixture.run(ofMember, () -> access.requireDocumentAccess(council.item()));
        fixture.run(council.members().get(1), () -> councils.recuse(round, "Mi empresa se beneficia"));
        assertThatThrownBy(() -> fixture.run(ofMember, () -> access.requireDocumentAccess(council.item())))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> fixture.run(ofMember, () -> castBallot.execute(round, ballot(Vote.APPROVE))))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void aSubstituteWhoIsNamedDuringAVoteCastsIt() {
        SubmittedMilestone council = fixture.council(3, Rules.withSubstitutes(), List.of());
        UUID late = substitute(council, 1);
        UUID round = fixture.last(council).id();
        fixture.run(late, () -> castBallot.execute(round, ballot(Vote.APPROVE)));

        assertThat(fixture.last(council).roll().get(1).votedBySubstitute()).isTrue();
    }

    @Test
    void substitutionEndsOnItsEndDateOrManually() {
        SubmittedMilestone council = fixture.council(3, Rules.withSubstitutes(), List.of());
        UUID seat = council.seats().get(1);
        UUID past = fixture.person("past", null);
        fixture.run(council.admin(), () -> councils.giveSubstitute(seat, past, SINCE, SINCE.plusDays(30)));
        assertThat(bodies.seats(council.body()).get(1).substitute()).isNull();
        assertThat(bodies.seatsOf(past)).isEmpty();
        UUID now = substitute(council, 1);
        assertThat(bodies.seatsOf(now))
                .singleElement()
                .satisfies(held -> assertThat(held.position()).isEqualTo("SUBSTITUTE"));
        fixture.run(council.admin(), () -> councils.endSubstitute(seat));
        assertThat(bodies.seatsOf(now)).isEmpty();
        assertThatThrownBy(() -> fixture.run(council.admin(), () -> councils.endSubstitute(seat)))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void simpleRuleAndAdvisoryCouncilAllowNoSubstitutes() {
        SubmittedMilestone council = fixture.council(3);
        UUID person = fixture.person("suplente", null);
        assertThatThrownBy(() -> fixture.run(
                        council.admin(),
                        () -> councils.giveSubstitute(council.seats().get(1), person, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> fixture.run(
                        council.admin(),
                        () -> councils.addBody(
                                BodyKind.ADVISORY_COUNCIL,
                                "Asesores " + UUID.randomUUID(),
                                Rules.withSubstitutes(),
                                council.initiative())))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining("problem.advisers-in-person");
        UUID advisers = fixture.as(
                council.admin(),
                () -> councils.addBody(
                        BodyKind.ADVISORY_COUNCIL,
                        "Asesores " + UUID.randomUUID(),
                        CouncilRule.SIMPLE,
                        council.initiative()));
        community.addParticipant(council.initiative(), "Empresa", ActorKind.FIRM);
        UUID seat = fixture.as(
                council.admin(), () -> councils.addSeat(advisers, Position.CHAIR, "Empresa", Sector.PRIVATE));
        assertThatThrownBy(() -> fixture.run(council.admin(), () -> councils.giveSubstitute(seat, person, SINCE, null)))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void nobodyOccupiesTwoSeatsAndOnlyHolderOrAdministratorAppointsASubstitute() {
        SubmittedMilestone council = fixture.council(3, Rules.withSubstitutes(), List.of());
        UUID seat = council.seats().get(1);
        UUID holder = council.members().get(2);
        assertThatThrownBy(() -> fixture.run(council.admin(), () -> councils.giveSubstitute(seat, holder, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        UUID substitute = substitute(council, 1);
        assertThatThrownBy(() -> fixture.run(
                        council.admin(),
                        () -> councils.giveSubstitute(council.seats().get(2), substitute, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> fixture.run(
                        council.admin(), () -> councils.giveSeat(council.seats().get(2), substitute, SINCE)))
                .isInstanceOf(StateConflict.class);
        UUID auditor = fixture.person("auditor", "AUDITOR");
        assertThatThrownBy(
                        () -> fixture.run(council.admin(), () -> councils.giveSubstitute(seat, auditor, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> fixture.run(
                        council.admin(),
                        () -> councils.giveSubstitute(seat, fixture.person("x", null), SINCE, SINCE.minusDays(1))))
                .isInstanceOf(BadInput.class);
        UUID own = fixture.person("z", null);
        fixture.run(council.members().get(1), () -> councils.giveSubstitute(seat, own, SINCE, null));
        assertThat(bodies.seats(council.body()).get(1).hasSubstitute(own)).isTrue();
        for (UUID other : List.of(council.chair(), council.director(), auditor)) {
            assertThatThrownBy(() -> fixture.run(
                            other, () -> councils.giveSubstitute(seat, fixture.person("y", null), SINCE, null)))
                    .isInstanceOf(NotAllowed.class);
            assertThatThrownBy(() -> fixture.run(other, () -> councils.endSubstitute(seat)))
                    .isInstanceOf(NotAllowed.class);
        }
    }

    @Test
    void submitterCannotVoteAsASubstitute() {
        SubmittedMilestone council = fixture.council(3, Rules.withSubstitutes(), List.of());
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(1), council.director(), SINCE, null));
        again(council);
        assertThat(fixture.last(council).roll().get(1).substitute()).isNull();
        assertThat(fixture.last(council).roll().get(1).mayVote()).isTrue();
        assertThatThrownBy(() -> fixture.run(
                        council.director(),
                        () -> castBallot.execute(fixture.last(council).id(), ballot(Vote.APPROVE))))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void roundIsNotFoundForASubstituteOfAnotherBody() {
        SubmittedMilestone council = fixture.council(3, Rules.withSubstitutes(), List.of());
        SubmittedMilestone other = fixture.council(3, Rules.withSubstitutes(), List.of());
        UUID substitute = substitute(other, 1);
        assertThatThrownBy(() -> fixture.run(
                        substitute, () -> access.visible(fixture.last(council).id())))
                .isInstanceOf(NotFound.class);
    }

    private UUID substitute(SubmittedMilestone council, int seat) {
        UUID person = fixture.person("suplente" + seat, null);
        fixture.run(
                council.admin(), () -> councils.giveSubstitute(council.seats().get(seat), person, SINCE, null));
        return person;
    }

    /** Lets the round lapse, so that the next one freezes the seats as they are now. */
    private void again(SubmittedMilestone council) {
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
    }
}
