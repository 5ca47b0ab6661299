package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.council.rule.CouncilRule;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;

@AtDepth(Depth.CI)
class ActingOfficersTest extends SessionFixture {

    @Test
    void aClientThatNamesNobodyReachesSignedMinutesWithoutTheAbsentChair() {
        begin("1", "2", "3");

        assertThat(client.tasks(member(1))).contains("open-session-item");
        assertThat(client.tasks(council.chair())).doesNotContain("open-session-item");
        assertThat(page(secretary, session)).contains("Presidencia ad hoc");
        send(403, council.chair(), session + "/items/1/open", "{}");
        String round = openPoint(member(1));
        send(403, council.chair(), round + "/consent", "{}");
        send(403, council.chair(), round + "/close", "{}");
        send(200, member(1), round + "/consent", "{}");
        clock.advance(Duration.ofMinutes(5));
        send(403, council.chair(), session + "/close", "{}");
        String minutes = close(member(1));

        send(403, council.chair(), minutes + "/approve", "{}");
        sign(403, council.chair(), minutes);
        approveAndSign(minutes, member(1), secretary);
    }

    @Test
    void membersHoldTheSessionWhenChairAndSecretaryAreBothAbsent() {
        convene(CouncilRule.SIMPLE);
        name(403, member(2), "chair", member(2));
        clock.moveTo(planned);
        name(403, fixture.person("auditor", "AUDITOR"), "chair", member(2));
        assertThat(page(member(2), session)).contains("La sesión aún no comienza");

        name(200, member(2), "chair", member(2));
        name(409, member(2), "secretary", member(2));
        name(200, member(2), "secretary", member(3));
        send(403, member(2), session + "/cancel", "{'grounds':'Nadie vino'}");
        attend(member(3), "1", "2", "3");

        name(403, member(1), "chair", member(1));
        send(403, secretary, session + "/items/1/open", "{}");
        openPoint(member(3));
        send(200, member(3), session + "/items/1/show-of-hands", "{'data':{'everybody':'APPROVE'}}");
        String minutes = close(member(2));
        sign(403, secretary, minutes);
        approveAndSign(minutes, member(2), member(3));
    }

    @Test
    void theChairHandsOverAndLeavesDuringAVote() {
        begin("0", "1", "2", "3", "4");
        String round = openPoint(council.chair());
        name(409, secretary, "chair", member(3));
        name(200, council.chair(), "chair", member(3));
        attend(secretary, "1", "2", "3", "4");

        UUID claim = fixture.as(
                member(2),
                () -> councils.claim(client.id(round), council.seats().get(4), "Es socio"));
        String ruling = round + "/recusals/" + claim + "/ruling";
        String upheld = "{'ruling':'UPHELD','grounds':'Consta'}";
        send(403, council.chair(), ruling, upheld);
        send(403, member(1), ruling, upheld);
        send(200, member(3), ruling, upheld);
        send(403, council.chair(), session + "/items/1/count", "{}");
        send(200, member(3), session + "/items/1/count", "{}");

        assertThat(read("$.officers[?(@.office == 'CHAIR')].acting")).isEqualTo(List.of(false, true));
        approveAndSign(close(secretary), member(3), secretary);
    }

    @Test
    void aLateChairTakesOverWithTheOpenTask() {
        begin("1", "2", "3");
        name(409, secretary, "chair", member(4));
        name(409, secretary, "secretary", council.director());

        attend(council.chair(), "0", "1", "2", "3");

        assertThat(client.tasks(council.chair())).contains("open-session-item");
        assertThat(client.tasks(member(1))).doesNotContain("open-session-item");
        send(403, member(1), session + "/close", "{}");
    }

    @Test
    void anotherSecretaryCanTakeTheMinutes() {
        begin("0", "1", "2");
        UUID colleague = fixture.secretary(fixture.submitForAnotherInitiative(council));

        name(200, council.chair(), "secretary", colleague);

        assertThat(read("$.officers[*].who.person")).isEqualTo(List.of(username(council.chair()), username(colleague)));

        assertThat(page(colleague, openPoint(colleague))).contains("Resumen para el consejo");
        approveAndSign(close(council.chair()), council.chair(), colleague);
    }

    @Test
    void anOfficerWhoIsSwappedInTheDatabaseRaisesTheAlarm() {
        begin("1", "2", "3");
        String swap = "UPDATE council_session SET officers = replace(officers, ?, ?) WHERE id = ?";

        jdbc.sql(swap)
                .params(member(1).toString(), member(2).toString(), client.id(session))
                .update();
        List<Difference> found = differences();
        jdbc.sql(swap)
                .params(member(2).toString(), member(1).toString(), client.id(session))
                .update();

        assertThat(found).extracting(Difference::field).containsExactly("officers");
        assertThat(differences()).isEmpty();
    }
}
