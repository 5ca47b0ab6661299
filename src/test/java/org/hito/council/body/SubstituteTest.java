package org.hito.council.body;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hito.council.round.CouncilScene.said;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CastBallot;
import org.hito.council.round.CouncilScene;
import org.hito.council.round.CouncilScene.Before;
import org.hito.council.round.RollSeat;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.BadInput;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.StateConflict;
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
    CouncilScene scene;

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
    void a_substitute_finds_the_task_votes_for_the_holder_and_it_is_recorded() {
        Before council = scene.council(3, Rules.withSubstitutes(), List.of());
        UUID substitute = substitute(council, 1);
        again(council);
        assertThat(scene.as(substitute, () -> myTasks.page(council.initiative(), MyTasks.Scope.BOTH, null, 5)
                        .items()))
                .hasSize(1);
        scene.run(substitute, () -> castBallot.execute(scene.last(council).id(), said(Vote.REJECT)));
        RollSeat seat = scene.last(council).roll().get(1);
        assertThat(seat.ballot().person()).isEqualTo(substitute);
        assertThat(seat.votedBySubstitute()).isTrue();
        assertThat(scene.openTasks(council)).isEqualTo(2);
        assertThat(scene.trail(council)).contains("council.ballot-cast-for");
        scene.run(substitute, () -> castBallot.execute(scene.last(council).id(), said(Vote.RETURN)));
        assertThat(scene.trail(council)).contains("council.ballot-changed-for");
        assertThat(scene.last(council).tally().cast()).isEqualTo(1);
    }

    @Test
    void tenureCannotStartBeforeThatOfTheCurrentHolder() {
        Before council = scene.council(3);
        UUID seat = council.seats().get(1);
        UUID next = scene.person("siguiente", null);
        scene.run(council.admin(), () -> councils.giveSeat(seat, next, LocalDate.of(2024, 1, 1)));
        UUID later = scene.person("tercera", null);

        assertThatThrownBy(() ->
                        scene.run(council.admin(), () -> councils.giveSeat(seat, later, LocalDate.of(2023, 12, 31))))
                .isInstanceOf(StateConflict.class);

        assertThat(bodies.seats(council.body()).get(1).holder()).isEqualTo(next);
        scene.run(council.admin(), () -> councils.giveSeat(seat, later, LocalDate.of(2024, 1, 1)));
        assertThat(bodies.seats(council.body()).get(1).holder()).isEqualTo(later);
    }

    @Test
    void a_recused_member_does_not_come_back_as_the_substitute_of_another() {
        Before council = scene.council(4, Rules.withSubstitutes(), List.of());
        UUID recused = council.members().get(3);
        scene.run(recused, () -> councils.recuse(scene.last(council).id(), "Mi empresa se beneficia"));
        scene.run(council.admin(), () -> {
            councils.vacate(council.seats().get(3));
            councils.giveSubstitute(
                    council.seats().get(1), recused, LocalDate.now(clock.withZone(TestClock.ZONE)), null);
        });
        again(council);

        assertThat(scene.last(council).number()).isEqualTo(2);
        assertThat(scene.last(council).roll().get(1).substitute()).isNull();
        assertThatThrownBy(() -> scene.run(
                        recused, () -> castBallot.execute(scene.last(council).id(), said(Vote.APPROVE))))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void onlyTheFirstOfHolderAndSubstituteToVoteMayVote() {
        Before council = scene.council(5, Rules.withSubstitutes(), List.of());
        UUID first = substitute(council, 1);
        UUID second = substitute(council, 2);
        again(council);
        UUID round = scene.last(council).id();
        scene.run(first, () -> castBallot.execute(round, said(Vote.APPROVE)));
        assertThatThrownBy(() -> scene.vote(council, 1, Vote.REJECT)).isInstanceOf(StateConflict.class);
        scene.vote(council, 2, Vote.APPROVE);
        assertThatThrownBy(() -> scene.run(second, () -> castBallot.execute(round, said(Vote.REJECT))))
                .isInstanceOf(StateConflict.class);
        assertThat(scene.last(council).tally().cast()).isEqualTo(2);
    }

    @Test
    void substituteCannotRecuseOrChairAndLosesAccessWhenTheHolderIsRecused() {
        Before council = scene.council(4, Rules.withSubstitutes(), List.of());
        UUID ofChair = substitute(council, 0);
        UUID ofMember = substitute(council, 1);
        again(council);
        UUID round = scene.last(council).id();
        assertThatThrownBy(() -> scene.run(ofMember, () -> councils.recuse(round, "Impedimento")))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> scene.run(ofChair, () -> councils.close(round, null)))
                .isInstanceOf(NotAllowed.class);
        scene.run(ofMember, () -> access.requireDocumentAccess(council.item()));
        scene.run(council.members().get(1), () -> councils.recuse(round, "Mi empresa se beneficia"));
        assertThatThrownBy(() -> scene.run(ofMember, () -> access.requireDocumentAccess(council.item())))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> scene.run(ofMember, () -> castBallot.execute(round, said(Vote.APPROVE))))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void a_substitute_who_is_named_during_a_vote_casts_it() {
        Before council = scene.council(3, Rules.withSubstitutes(), List.of());
        UUID late = substitute(council, 1);
        UUID round = scene.last(council).id();
        scene.run(late, () -> castBallot.execute(round, said(Vote.APPROVE)));

        assertThat(scene.last(council).roll().get(1).votedBySubstitute()).isTrue();
    }

    @Test
    void substitutionEndsOnItsEndDateOrManually() {
        Before council = scene.council(3, Rules.withSubstitutes(), List.of());
        UUID seat = council.seats().get(1);
        UUID past = scene.person("past", null);
        scene.run(council.admin(), () -> councils.giveSubstitute(seat, past, SINCE, SINCE.plusDays(30)));
        assertThat(bodies.seats(council.body()).get(1).substitute()).isNull();
        assertThat(bodies.seatsOf(past)).isEmpty();
        UUID now = substitute(council, 1);
        assertThat(bodies.seatsOf(now)).singleElement().satisfies(held -> assertThat(held.position())
                .isEqualTo("SUBSTITUTE"));
        scene.run(council.admin(), () -> councils.endSubstitute(seat));
        assertThat(bodies.seatsOf(now)).isEmpty();
        assertThatThrownBy(() -> scene.run(council.admin(), () -> councils.endSubstitute(seat)))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void simpleRuleAndAdvisoryCouncilAllowNoSubstitutes() {
        Before council = scene.council(3);
        UUID person = scene.person("suplente", null);
        assertThatThrownBy(() -> scene.run(
                        council.admin(),
                        () -> councils.giveSubstitute(council.seats().get(1), person, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> scene.run(
                        council.admin(),
                        () -> councils.addBody(
                                BodyKind.ADVISORY_COUNCIL,
                                "Asesores " + UUID.randomUUID(),
                                Rules.withSubstitutes(),
                                council.initiative())))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining("problem.advisers-in-person");
        UUID advisers = scene.as(
                council.admin(),
                () -> councils.addBody(
                        BodyKind.ADVISORY_COUNCIL,
                        "Asesores " + UUID.randomUUID(),
                        CouncilRule.SIMPLE,
                        council.initiative()));
        community.takesPart(council.initiative(), "Empresa", ActorKind.FIRM);
        UUID seat =
                scene.as(council.admin(), () -> councils.addSeat(advisers, Position.CHAIR, "Empresa", Sector.PRIVATE));
        assertThatThrownBy(() -> scene.run(council.admin(), () -> councils.giveSubstitute(seat, person, SINCE, null)))
                .isInstanceOf(StateConflict.class);
    }

    @Test
    void nobodyOccupiesTwoSeatsAndOnlyHolderOrAdministratorAppointsASubstitute() {
        Before council = scene.council(3, Rules.withSubstitutes(), List.of());
        UUID seat = council.seats().get(1);
        UUID holder = council.members().get(2);
        assertThatThrownBy(() -> scene.run(council.admin(), () -> councils.giveSubstitute(seat, holder, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        UUID substitute = substitute(council, 1);
        assertThatThrownBy(() -> scene.run(
                        council.admin(),
                        () -> councils.giveSubstitute(council.seats().get(2), substitute, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> scene.run(
                        council.admin(), () -> councils.giveSeat(council.seats().get(2), substitute, SINCE)))
                .isInstanceOf(StateConflict.class);
        UUID auditor = scene.person("auditor", "AUDITOR");
        assertThatThrownBy(() -> scene.run(council.admin(), () -> councils.giveSubstitute(seat, auditor, SINCE, null)))
                .isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> scene.run(
                        council.admin(),
                        () -> councils.giveSubstitute(seat, scene.person("x", null), SINCE, SINCE.minusDays(1))))
                .isInstanceOf(BadInput.class);
        UUID own = scene.person("z", null);
        scene.run(council.members().get(1), () -> councils.giveSubstitute(seat, own, SINCE, null));
        assertThat(bodies.seats(council.body()).get(1).hasSubstitute(own)).isTrue();
        for (UUID other : List.of(council.chair(), council.director(), auditor)) {
            assertThatThrownBy(() ->
                            scene.run(other, () -> councils.giveSubstitute(seat, scene.person("y", null), SINCE, null)))
                    .isInstanceOf(NotAllowed.class);
            assertThatThrownBy(() -> scene.run(other, () -> councils.endSubstitute(seat)))
                    .isInstanceOf(NotAllowed.class);
        }
    }

    @Test
    void submitterCannotVoteAsASubstitute() {
        Before council = scene.council(3, Rules.withSubstitutes(), List.of());
        scene.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(1), council.director(), SINCE, null));
        again(council);
        assertThat(scene.last(council).roll().get(1).substitute()).isNull();
        assertThat(scene.last(council).roll().get(1).mayVote()).isTrue();
        assertThatThrownBy(() -> scene.run(
                        council.director(),
                        () -> castBallot.execute(scene.last(council).id(), said(Vote.APPROVE))))
                .isInstanceOf(NotAllowed.class);
    }

    @Test
    void roundIsNotFoundForASubstituteOfAnotherBody() {
        Before council = scene.council(3, Rules.withSubstitutes(), List.of());
        Before other = scene.council(3, Rules.withSubstitutes(), List.of());
        UUID substitute = substitute(other, 1);
        assertThatThrownBy(() -> scene.run(
                        substitute, () -> access.visible(scene.last(council).id())))
                .isInstanceOf(NotFound.class);
    }

    private UUID substitute(Before council, int seat) {
        UUID person = scene.person("suplente" + seat, null);
        scene.run(council.admin(), () -> councils.giveSubstitute(council.seats().get(seat), person, SINCE, null));
        return person;
    }

    /** Lets the round lapse, so that the next one freezes the seats as they are now. */
    private void again(Before council) {
        scene.run(council.chair(), () -> councils.close(scene.last(council).id(), null));
    }
}
