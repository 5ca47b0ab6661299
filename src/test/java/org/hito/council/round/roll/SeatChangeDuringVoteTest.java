package org.hito.council.round.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.body.SeatsChanged;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.EndedBy;
import org.hito.council.round.RoundList;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.creation.phase.CreationFixture;
import org.hito.identity.Role;
import org.hito.identity.account.AccountProvisioning;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

@HitoTest
class SeatChangeDuringVoteTest {

    private static final String APPROVE = "{\"data\":{\"vote\":\"APPROVE\"}}";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    CouncilCommands councils;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    @Autowired
    RoundList rounds;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    TransactionTemplate transaction;

    private SubmittedMilestone council;
    private String round;

    @BeforeEach
    void openVote() {
        council = fixture.council(5, Rules.withSubstitutes(), List.of());
        round = "/api/rounds/" + fixture.last(council).id();
    }

    @AfterEach
    void noChangeRaisesATamperAlarm() {
        assertThat(differences()).isEmpty();
    }

    @Test
    void theSuccessorCastsTheDecidingVote() {
        for (int member = 0; member < 4; member++) {
            fixture.vote(council, member, member < 2 ? Vote.APPROVE : Vote.REJECT);
        }
        UUID former = council.members().get(4);
        UUID successor = replace(4);

        assertThat(client.tasks(former)).isEmpty();
        assertThat(rounds.openTo(former, 5)).isEmpty();
        assertThat(client.tasks(successor)).containsExactly("vote-on-milestone");
        assertThat(rounds.openTo(successor, 5)).hasSize(1);
        ballot(404, former);
        String decided = ballot(200, successor);

        assertThat(JsonPath.<String>read(decided, "$.outcome")).isEqualTo("APPROVED");
        assertThat(JsonPath.<Map<String, Object>>read(decided, "$.roll[4]"))
                .containsEntry("name", "successor")
                .containsEntry("predecessor", "member4");
    }

    @Test
    void neitherSuccessorNorFormerHolderCanChangeACastBallot() {
        fixture.vote(council, 1, Vote.REJECT);
        UUID former = council.members().get(1);
        UUID successor = replace(1);

        assertThat(ballot(403, successor)).contains("Su puesto ya había votado");
        ballot(403, former);
        client.refused(403, former, post(round + "/recusals"), "{}");

        assertThat(fixture.last(council).roll().get(1).voter()).isEqualTo(former);
        assertThat(fixture.last(council).tally().count(Vote.REJECT)).isEqualTo(1);
    }

    @Test
    void thePowersOfAChairWhoHasVotedPassToTheSuccessor() {
        fixture.vote(council, 0, Vote.APPROVE);
        UUID successor = replace(0);

        client.refused(403, council.chair(), post(round + "/close"), "{}");
        client.ok(successor, post(round + "/close"), "{}");

        assertThat(fixture.rounds(council).get(0).end().by()).isEqualTo(EndedBy.CHAIR);
    }

    @Test
    void theSuccessorOfAChairWhoHasVotedRulesOnAClaim() {
        fixture.vote(council, 0, Vote.APPROVE);
        UUID successor = replace(0);
        client.ok(
                council.members().get(1),
                post(round + "/recusals"),
                "{\"seat\":\"%s\",\"grounds\":\"Es proveedor\"}"
                        .formatted(council.seats().get(2)));
        String ruling = round + "/recusals/"
                + fixture.last(council).roll().get(2).claims().get(0).id() + "/ruling";
        String upheld = "{\"ruling\":\"UPHELD\",\"grounds\":\"Lo es\"}";

        client.refused(403, council.chair(), post(ruling), upheld);
        client.refused(403, council.members().get(3), post(ruling), upheld);
        client.ok(successor, post(ruling), upheld);

        assertThat(fixture.last(council).roll().get(2).recused()).isTrue();
    }

    @Test
    void aMemberWhoMovesToAnotherSeatDoesNotVoteTwice() {
        UUID member = council.members().get(1);
        fixture.vote(council, 1, Vote.APPROVE);
        replace(1);
        give(2, member);

        ballot(403, member);
        assertThat(fixture.last(council).tally().cast()).isEqualTo(1);
    }

    @Test
    void aDirectorWhoGetsASeatCannotVoteOnTheirOwnMilestone() {
        give(2, council.director());

        assertThat(ballot(403, council.director())).contains("es parte en el asunto");
    }

    @Test
    void aSubstituteDoesNotVoteAfterTheLastDay() {
        UUID substitute = fixture.person("substitute", null);
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(1), substitute, calendar.today(), calendar.today()));
        assertThat(client.tasks(substitute)).hasSize(1);

        clock.advance(Duration.ofDays(1));
        ballot(403, substitute);

        fixture.publishEvent(new SeatsChanged(council.body()));
        assertThat(client.tasks(substitute)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"ADMINISTRATOR", "AUDITOR"})
    void aSeatMustBeVacatedBeforeItsHolderGetsANonVotingRole(Role role, @Autowired AccountProvisioning provisioning) {
        UUID member = council.members().get(1);
        UUID substitute = fixture.person("substitute", "PROFESSIONAL");
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(2), substitute, calendar.today(), null));
        String roles = "{\"roles\":[\"" + role + "\"]}";

        for (UUID seated : List.of(member, substitute)) {
            assertThat(client.refused(422, council.admin(), patch("/api/people/" + seated), roles))
                    .contains("Retírela primero del puesto");
            fixture.run(
                    council.admin(),
                    () -> transaction.executeWithoutResult(
                            status -> assertThat(provisioning.syncRoles(seated, Map.of(), Map.of(role, "groups=staff")))
                                    .isEmpty()));
        }

        fixture.run(council.admin(), () -> councils.vacate(council.seats().get(1)));
        client.ok(council.admin(), patch("/api/people/" + member), roles);
    }

    @Test
    void aMemberWhomAnEarlierReleaseMadeAnAuditorDoesNotVote() {
        UUID member = council.members().get(1);
        jdbc.sql("INSERT INTO person_role (person, role) VALUES (?, 'AUDITOR')")
                .param(member)
                .update();
        try {
            client.ok(council.admin(), patch("/api/people/" + member), "{\"roles\":[\"AUDITOR\"]}");
            ballot(403, member);
            assertThat(fixture.last(council).tally().cast()).isZero();
        } finally {
            jdbc.sql("DELETE FROM person_role WHERE person = ?").param(member).update();
        }
    }

    @Test
    void aFirmAccountGetsNoSeat(@Autowired Community community, @Autowired CreationFixture creation) {
        String firm = "Telas " + UUID.randomUUID();
        community.addParticipant(creation.registered().initiative(), firm, ActorKind.FIRM);
        UUID account = community.person("firm-user", null);
        client.ok(council.admin(), patch("/api/people/" + account), "{\"firm\":\"" + firm + "\"}");

        assertThatThrownBy(() -> fixture.run(
                        council.admin(),
                        () -> councils.giveSubstitute(council.seats().get(2), account, calendar.today(), null)))
                .hasMessageContaining("firm-account-has-no-seat");
    }

    @Test
    void thePhoneVoteOfAFormerMemberDoesNotBecomeABallot() {
        client.ok(
                fixture.secretary(council),
                post(round + "/phoned-votes"),
                "{\"seat\":\"%s\",\"vote\":\"APPROVE\"}"
                        .formatted(council.seats().get(1)));
        replace(1);

        client.ok(council.chair(), post(round + "/close"), "{}");

        assertThat(fixture.rounds(council).get(0).tally().cast()).isZero();
    }

    @Test
    void aSuccessorWhoIsSwappedInTheDatabaseIsDetected() {
        UUID successor = replace(1);
        String swap = "UPDATE council_round_seat SET holder = ? WHERE seat = ?";

        jdbc.sql(swap).params(council.director(), council.seats().get(1)).update();
        List<Difference> found = differences();
        jdbc.sql(swap).params(successor, council.seats().get(1)).update();

        assertThat(found).extracting(Difference::field).containsExactly("holder");
    }

    private UUID replace(int seat) {
        UUID successor = fixture.person("successor", null);
        give(seat, successor);
        return successor;
    }

    private void give(int seat, UUID person) {
        fixture.run(council.admin(), () -> councils.giveSeat(council.seats().get(seat), person, calendar.today()));
    }

    private String ballot(int status, UUID person) {
        return client.refused(status, person, put(round + "/ballot"), APPROVE);
    }

    private List<Difference> differences() {
        return records.on(round.substring("/api".length()));
    }
}
