package org.hito.council.round.recusal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.RecusalKind;
import org.hito.council.round.RestrictedDocuments;
import org.hito.council.round.RollSeat;
import org.hito.council.round.RoundAccess;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Vote;
import org.hito.initiative.Phase;
import org.hito.organisation.merge.OrganisationMerger;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A member claims that another has a conflict of interest, and the chair rules on it. */
@HitoTest
class RecusalTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    OrganisationMerger merger;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RecordCheck records;

    @Autowired
    CouncilCommands councils;

    @Autowired
    RoundAccess access;

    @Test
    void pendingClaimDoesNotBlockVotingAndADismissedClaimIsRecorded() {
        SubmittedMilestone council = fixture.council(5);
        UUID claim = claim(council, 1, 2);
        assertThat(seat(council, 2).mayVote()).isTrue();
        fixture.vote(council, 2, Vote.APPROVE);
        rule(council, 0, claim, false);
        assertThat(seat(council, 2).mayVote()).isTrue();
        assertThat(seat(council, 2).claims().get(0).ruling().reasons()).isEqualTo("He visto los papeles");
        assertThat(fixture.last(council).tally().cast()).isEqualTo(1);
        assertThat(fixture.auditEvents(council)).contains("council.recusal-claimed", "council.recusal-dismissed");
        assertThatThrownBy(() -> rule(council, 0, claim, true)).isInstanceOf(StateConflict.class);
    }

    @Test
    void upheldClaimRecusesTheSeatWithdrawsItsBallotAndBlocksDocuments() {
        SubmittedMilestone council = fixture.council(4);
        fixture.vote(council, 0, Vote.APPROVE);
        fixture.vote(council, 1, Vote.APPROVE);
        fixture.vote(council, 2, Vote.REJECT);
        UUID claim = claim(council, 1, 2);
        rule(council, 0, claim, true);
        RollSeat seat = fixture.rounds(council).get(0).roll().get(2);
        assertThat(seat.recusal().kind()).isEqualTo(RecusalKind.CLAIMED);
        assertThat(seat.ballot().withdrawnAt()).isNotNull();
        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(fixture.state(council)).isEqualTo("COMPLETED");
        UUID member = council.members().get(2);
        assertThatThrownBy(() -> fixture.run(member, () -> access.requireDocumentAccess(council.item())))
                .isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> fixture.run(member, () -> access.requireDossierAccess(council.initiative())))
                .isInstanceOf(NotAllowed.class);
        assertThat(fixture.auditEvents(council)).contains("council.recusal-upheld");
    }

    @Test
    void claimUpheldBeforeVotingRemovesTheTaskAndAppliesToTheNextRound() {
        SubmittedMilestone council = fixture.council(4);
        rule(council, 0, claim(council, 1, 3), true);
        assertThat(fixture.openTasks(council)).isEqualTo(3);
        assertThatThrownBy(() -> fixture.vote(council, 3, Vote.APPROVE)).isInstanceOf(NotAllowed.class);
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));
        assertThat(fixture.last(council).number()).isEqualTo(2);
        assertThat(seat(council, 3).recused()).isTrue();
    }

    @Test
    void claimsAndRecusalsAreComparedWithTheAuditLog() {
        SubmittedMilestone council = fixture.council(5);
        UUID round = fixture.last(council).id();
        rule(council, 0, claim(council, 1, 2), true);
        rule(council, 0, claim(council, 3, 1), false);
        fixture.run(council.members().get(3), () -> councils.recuse(round, "Impedimento"));
        fixture.run(council.chair(), () -> councils.close(round, null));
        assertThat(seat(council, 3).recused()).isTrue();
        assertThat(differences(council)).isEmpty();

        String change = "UPDATE council_recusal_claim SET grounds = %s WHERE round = ?";
        jdbc.sql(change.formatted("grounds || '.'")).param(round).update();
        assertThat(differences(council)).extracting(Difference::field).containsExactly("grounds", "grounds");
        jdbc.sql(change.formatted("left(grounds, -1)")).param(round).update();

        String earlier =
                "UPDATE council_round_seat SET recused_at = recused_at %s interval '9 days' WHERE round = ? AND recusal = 'DECLARED'";
        jdbc.sql(earlier.formatted("-")).param(round).update();
        assertThat(differences(council)).extracting(Difference::kind).contains("roll", "recusal");
        jdbc.sql(earlier.formatted("+")).param(round).update();
        assertThat(differences(council)).isEmpty();
    }

    private List<Difference> differences(SubmittedMilestone council) {
        return records.in(Set.of(AuditStream.initiative(council.initiative())), Set.of("roll", "recusal"));
    }

    @Test
    void chairRulesOnClaimsAndTheNextSeatRulesIfTheChairIsInvolved() {
        SubmittedMilestone council = fixture.council(5);
        UUID aboutMember = claim(council, 1, 2);
        for (int other : List.of(1, 2, 3, 4)) {
            assertThatThrownBy(() -> rule(council, other, aboutMember, true)).isInstanceOf(NotAllowed.class);
        }
        UUID aboutChair = claim(council, 3, 0);
        assertThatThrownBy(() -> rule(council, 0, aboutChair, false)).isInstanceOf(NotAllowed.class);
        assertThatThrownBy(() -> rule(council, 3, aboutChair, true)).isInstanceOf(NotAllowed.class);
        rule(council, 1, aboutChair, false);
        UUID byChair = claim(council, 0, 1);
        assertThatThrownBy(() -> rule(council, 0, byChair, true)).isInstanceOf(NotAllowed.class);
        rule(council, 2, byChair, true);
        assertThat(seat(council, 1).recused()).isTrue();
    }

    @Test
    void onlyVotingMembersClaimAgainstOtherVotersOneClaimAtATime() {
        SubmittedMilestone council = fixture.council(4);
        UUID round = fixture.last(council).id();
        UUID seat = council.seats().get(2);
        assertThatThrownBy(() -> fixture.run(council.director(), () -> councils.claim(round, seat, "Porque sí")))
                .isInstanceOf(NotAllowed.class);
        UUID auditor = fixture.person("auditor", "AUDITOR");
        assertThatThrownBy(() -> fixture.run(auditor, () -> councils.claim(round, seat, "Porque sí")))
                .isInstanceOf(NotAllowed.class);
        UUID stranger = fixture.person("stranger", null);
        assertThatThrownBy(() -> fixture.run(stranger, () -> councils.claim(round, seat, "Porque sí")))
                .isInstanceOf(NotFound.class);
        assertThatThrownBy(() -> claim(council, 2, 2)).isInstanceOf(StateConflict.class);
        assertThatThrownBy(
                        () -> fixture.run(council.chair(), () -> councils.claim(round, UUID.randomUUID(), "Porque sí")))
                .isInstanceOf(NotFound.class);
        claim(council, 1, 2);
        assertThatThrownBy(() -> claim(council, 3, 2)).isInstanceOf(StateConflict.class);
        fixture.run(council.members().get(3), () -> councils.recuse(round, "Impedimento"));
        assertThatThrownBy(() -> claim(council, 1, 3)).isInstanceOf(StateConflict.class);
        assertThatThrownBy(() -> claim(council, 3, 1)).isInstanceOf(NotAllowed.class);
    }

    @Test
    void documentsOfTheRecusedMatterStayBlockedAfterALaterSubmission() {
        SubmittedMilestone council = fixture.council(4);
        UUID member = council.members().get(2);
        rule(council, 0, claim(council, 1, 2), true);
        Instant paper = fixture.last(council).item().submittedAt().minusSeconds(60);
        for (int voter : List.of(0, 1)) {
            fixture.vote(council, voter, Vote.APPROVE);
        }
        UUID later = fixture.submitMilestone(council, Phase.STRATEGY);
        fixture.run(member, () -> access.requireDocumentAccess(later));
        assertThatThrownBy(() -> fixture.run(member, () -> access.requireDocumentAccess(council.item())))
                .isInstanceOf(NotAllowed.class);
        RestrictedDocuments closed = fixture.as(member, () -> access.restrictedDocuments(council.initiative()));
        assertThat(closed.all()).isFalse();
        assertThat(closed.cover(paper)).isTrue();
        assertThat(closed.cover(fixture.last(later).item().submittedAt())).isFalse();
        assertThat(closed.cover(Instant.parse("2100-01-01T00:00:00Z"))).isFalse();
    }

    @Test
    void claimIsRejectedInABodyOfTwo() {
        SubmittedMilestone council = fixture.council(2);
        assertThatThrownBy(() -> claim(council, 0, 1)).isInstanceOf(StateConflict.class);
    }

    @Test
    void pendingClaimCannotBeUpheldAfterTheMemberDeclaresARecusal() {
        SubmittedMilestone council = fixture.council(4);
        UUID claim = claim(council, 1, 2);
        fixture.run(
                council.members().get(2),
                () -> councils.recuse(fixture.last(council).id(), "Es cierto"));
        assertThat(seat(council, 2).recusal().kind()).isEqualTo(RecusalKind.DECLARED);
        assertThatThrownBy(() -> rule(council, 0, claim, true)).isInstanceOf(StateConflict.class);
    }

    @Test
    void aPartyIsRecognisedHoweverItsNameIsTyped() {
        SubmittedMilestone council =
                fixture.council(3, CouncilRule.SIMPLE, List.of("  ENTIDAD  2 S.A. ", "Éntidad. 3", "Entidad 12"));
        assertThat(fixture.last(council).roll())
                .extracting(RollSeat::interested)
                .containsExactly(false, true, true);
    }

    @Test
    void aPartyIsRecognisedByItsFormerName() {
        String before = "Hilanderías " + UUID.randomUUID();
        SubmittedMilestone council = fixture.council(3, CouncilRule.SIMPLE, List.of(before));
        assertThat(fixture.last(council).roll()).isNotEmpty().noneMatch(RollSeat::interested);
        community.addParticipant(council.initiative(), before, ActorKind.FIRM);
        community.addParticipant(council.initiative(), "Entidad 2", ActorKind.FIRM);
        fixture.run(
                council.director(),
                () -> merger.execute(
                        organisation("Entidad 2"), organisation(before), Set.of(), null, "Cambió de nombre."));
        fixture.run(council.chair(), () -> councils.close(fixture.last(council).id(), null));

        assertThat(fixture.last(council).roll())
                .extracting(RollSeat::interested)
                .containsExactly(false, true, false);
    }

    private UUID organisation(String name) {
        return jdbc.sql("SELECT id FROM organisation WHERE name = ? AND merged_into IS NULL")
                .param(name)
                .query(UUID.class)
                .single();
    }

    private UUID claim(SubmittedMilestone council, int by, int about) {
        return fixture.as(
                council.members().get(by),
                () -> councils.claim(
                        fixture.last(council).id(), council.seats().get(about), "Su empresa se beneficia"));
    }

    private void rule(SubmittedMilestone council, int by, UUID claim, boolean upheld) {
        fixture.run(
                council.members().get(by),
                () -> councils.rule(fixture.last(council).id(), claim, upheld, "He visto los papeles"));
    }

    private RollSeat seat(SubmittedMilestone council, int seat) {
        return fixture.last(council).roll().get(seat);
    }
}
