package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.List;
import java.util.UUID;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.RulePack;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

@AtDepth(Depth.CI)
class SessionSeatUpdaterTest extends SessionFixture {

    @Autowired
    SessionAccess access;

    @Autowired
    SessionTable table;

    @Test
    void aReplacedMemberNoLongerCountsForTheQuorumAndTheSuccessorCanJoin() {
        begin("0", "1", "2");
        openPoint(secretary);

        UUID successor = replace(2);

        assertThat(read("$.present")).isEqualTo(2);
        assertThat(read("$.agenda[0].present")).isEqualTo(2);
        attend(secretary, "0", "1", "2");
        send(200, secretary, session + "/items/1/show-of-hands", "{'data':{'everybody':'APPROVE'}}");
        assertThat(fixture.last(council).roll().get(2).voter()).isEqualTo(successor);
        assertThat(read("$.attendance[2].stays[*].who.person"))
                .isEqualTo(List.of(username(member(2)), username(successor)));
        approveAndSign(close(secretary), council.chair(), secretary);
    }

    @Test
    void aShowOfHandsVoteStaysAttributedToTheReplacedMember() {
        begin("0", "1", "2");
        openPoint(secretary);
        send(200, secretary, session + "/items/1/show-of-hands", "{'data':{'hands':[{},{},{'vote':'APPROVE'}]}}");
        UUID successor = replace(2);
        attend(secretary, "0", "1", "2");

        send(409, successor, session + "/items/1/objections", "{'grounds':'No fui yo'}");
        send(200, secretary, session + "/items/1/show-of-hands", "{'data':{'everybody':'APPROVE'}}");
        close(secretary);

        assertThat(fixture.last(council).roll().get(2).voter()).isEqualTo(member(2));
        assertThat(read("$.agenda[0].outcome")).isEqualTo("APPROVED");
    }

    @Test
    void theSubstituteOfTheChairPresidesUntilTheSubstitutionEnds() {
        convene(RulePack.COMMERCIAL_CODE_BOARDS.rule());
        UUID substitute = fixture.person("substitute", null);
        UUID seat = council.seats().get(0);
        fixture.run(council.admin(), () -> councils.giveSubstitute(seat, substitute, calendar.today(), null));
        clock.moveTo(planned);
        send(
                200,
                secretary,
                session + "/attendance",
                client.attendance(5, "1", "2", "3").replaceFirst("ABSENT", "SUBSTITUTE"));
        openPoint(substitute);

        fixture.run(council.admin(), () -> councils.endSubstitute(seat));

        assertThat(read("$.present")).isEqualTo(3);
        send(404, substitute, session + "/close", "{}");
        approveAndSign(close(member(1)), member(1), secretary);
    }

    @Test
    void aSessionEndsWithSignedMinutesAlthoughTheChairIsVacated() {
        begin("0", "1", "2", "3");

        fixture.run(council.admin(), () -> councils.vacate(council.seats().get(0)));

        send(404, council.chair(), session + "/close", "{}");
        approveAndSign(close(secretary), member(1), secretary);
    }

    @Test
    void apologiesDoNotPassToTheSuccessor() {
        convene(CouncilRule.SIMPLE);
        send(200, member(1), session + "/apologies", "{}");
        send(200, member(2), session + "/apologies", "{}");

        replace(2);

        assertThat(read("$.attendance[*].excused")).isEqualTo(List.of(false, true, false, false, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'enabled':false}", "{'roles':[]}"})
    void aMemberTakesOverFromASecretaryWhoLosesAccess(String change) {
        begin("0", "1", "2");

        changeAccount(secretary, change);

        assertThat(client.tasks(member(1))).contains("open-session-item");
        approveAndSign(close(member(1)), council.chair(), member(1));
    }

    @Test
    void anAttendeeSignsForAnActingChairWhoseAccountIsDeactivated() {
        begin("2", "3", "4");
        String minutes = close(secretary);

        changeAccount(member(2), "{'enabled':false}");

        send(403, council.chair(), minutes + "/approve", "{}");
        approveAndSign(minutes, member(3), secretary);
    }

    @Test
    void thePersonWhoPresidedSignsAfterLosingTheSeat() {
        begin("0", "1", "2");
        String minutes = close(secretary);

        send(403, replace(0), minutes + "/approve", "{}");

        approveAndSign(minutes, council.chair(), secretary);
    }

    @Test
    void aSeatThatIsFilledDuringTheSessionLeavesTheOpeningQuorumAsItWas() {
        convene(CouncilRule.SIMPLE);
        fixture.run(council.admin(), () -> councils.vacate(council.seats().get(3)));
        fixture.run(council.admin(), () -> councils.vacate(council.seats().get(4)));
        clock.moveTo(planned);
        send(200, secretary, session + "/attendance", client.attendance(3, "0", "1"));
        replace(3);

        assertThat(client.text(secretary, get(close(secretary))))
                .contains(
                        "presentes dos miembros, de un total de tres; el quórum requerido era de dos. Por lo tanto",
                        "el número de miembros pasó a cuatro y el quórum quedó en tres");
    }

    @Test
    void theSuccessorOfAChairWhoHasVotedRulesAtTheSession() {
        begin("0", "1", "2", "3", "4");
        String round = openPoint(secretary);
        fixture.vote(council, 0, Vote.APPROVE);
        UUID successor = replace(0);
        attend(secretary, "0", "1", "2", "3", "4");
        send(
                200,
                member(1),
                round + "/recusals",
                "{'seat':'%s','grounds':'Es proveedor'}"
                        .formatted(council.seats().get(2)));
        UUID claim = fixture.last(council).roll().get(2).claims().get(0).id();

        send(200, successor, round + "/recusals/" + claim + "/ruling", "{'ruling':'UPHELD','grounds':'Lo es'}");

        assertThat(fixture.last(council).roll().get(2).recused()).isTrue();
    }

    @Test
    void aConvenerWhoNoLongerWorksForTheBodyGetsNoMail() {
        council = fixture.council(5);
        secretary = fixture.secretary(council);
        session = client.convened(council.chair(), council.body());

        replace(0);

        assertThat(access.organisers(table.get(client.id(session)))).containsExactly(secretary);
    }

    private UUID replace(int seat) {
        UUID successor = fixture.person("successor", null);
        fixture.run(council.admin(), () -> councils.giveSeat(council.seats().get(seat), successor, calendar.today()));
        return successor;
    }

    @Test
    void theMinutesNameTheSubstituteWhoAttendedForARecusedHolder() {
        convene(Rules.withSubstitutes());
        UUID substitute = fixture.person("elena", null);
        fixture.run(
                council.admin(),
                () -> councils.giveSubstitute(council.seats().get(1), substitute, calendar.today(), null));
        clock.moveTo(planned);
        send(
                200,
                secretary,
                session + "/attendance",
                client.attendance(5, "0", "2", "3", "4").replace("ABSENT", "SUBSTITUTE"));
        String recusals = openPoint(secretary) + "/recusals";
        send(422, member(1), recusals, "{}");
        send(200, member(1), recusals, "{'grounds':'Mi firma es parte'}");
        send(200, council.chair(), session + "/items/1/count", "{}");

        assertThat(page(secretary, close(secretary))).contains("Su suplente, elena, asistió y tampoco participó");
    }
}
