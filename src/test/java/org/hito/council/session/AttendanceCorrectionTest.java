package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.List;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;

@AtDepth(Depth.CI)
class AttendanceCorrectionTest extends SessionFixture {

    private String minutes;

    @Test
    void aCorrectionRewritesTheDraftAndRaisesNoAlarm() {
        decideWithThreeOfFour();

        correct(200, 3, "'mode':'ABSENT'");
        correct(200, 1, "'mode':'REMOTE'");
        correct(200, 4, "'mode':'IN_PERSON','arrived':'09:20'");

        assertThat(read("$.attendance[*].mode"))
                .isEqualTo(List.of("IN_PERSON", "REMOTE", "IN_PERSON", "ABSENT", "IN_PERSON"));
        assertThat(client.text(secretary, get(minutes))).contains("Error de digitación", "9:20");
        approveAndSign(minutes, council.chair(), secretary);
        correct(409, 3, "'mode':'REMOTE'");
    }

    @Test
    void aVoterCannotBecomeAbsentOrLate() {
        decideWithThreeOfFour();

        assertThat(correct(409, 1, "'mode':'ABSENT'")).contains("votó en el punto 1");
        assertThat(correct(409, 1, "'mode':'IN_PERSON','arrived':'09:20'")).contains("votó en el punto 1");
        assertThat(correct(409, 0, "'mode':'IN_PERSON','left':'09:20'")).contains("ejerció la presidencia");
    }

    @Test
    void nobodyJoinsAVoteThatClosedBecauseEveryonePresentHadVoted() {
        convene(CouncilRule.SIMPLE.withWaitForAllPresent(true));
        clock.moveTo(planned);
        attend(secretary, "0", "1", "2");
        openPoint(secretary);
        List.of(0, 1, 2).forEach(it -> fixture.vote(council, it, Vote.APPROVE));
        clock.advance(Duration.ofMinutes(30));
        minutes = close(secretary);

        assertThat(correct(409, 3, "'mode':'REMOTE'")).contains("todos los presentes habían votado");
        correct(200, 3, "'mode':'REMOTE','arrived':'09:20'");
        assertThat(client.text(secretary, get(minutes)))
                .contains("asistencia de member3, que queda como «Virtual»", "se da por cumplido el hito 1");
        assertThat(client.text(secretary, get(minutes + "?lang=en")))
                .contains("The attendance of member3 was corrected to “Online”");
    }

    @Test
    void aPointWithoutAQuorumCannotGainOne() {
        begin("0", "1");
        openPoint(secretary);
        minutes = close(secretary);

        assertThat(correct(409, 2, "'mode':'IN_PERSON'")).contains("cambiaría el quórum");
    }

    @Test
    void aDecidedPointCannotLoseItsQuorum() {
        begin("0", "1", "2");
        openPoint(secretary);
        send(200, secretary, session + "/items/1/show-of-hands", "{'data':{'everybody':'APPROVE'}}");
        clock.advance(Duration.ofMinutes(30));
        minutes = close(secretary);

        assertThat(correct(409, 2, "'mode':'IN_PERSON','left':'09:20'")).contains("cambiaría el quórum");
    }

    @Test
    void aSessionThatStartedEarlyKeepsEverybodyAtItsStart() {
        convene(CouncilRule.SIMPLE);
        clock.moveTo(planned.minus(Duration.ofHours(2)));
        attend(secretary, "0", "1", "2", "3", "4");
        minutes = close(secretary);

        assertThat(correct(409, 4, "'mode':'ABSENT'")).contains("comenzó antes de la hora");
        correct(200, 4, "'mode':'REMOTE'");
        assertThat(client.text(secretary, get(minutes))).contains("antes de la hora citada");
    }

    @Test
    void badInputAndOtherPeopleAreRefused() {
        decideWithThreeOfFour();

        send(403, member(1), minutes + "/attendance", "{}");
        assertThat(send(422, secretary, minutes + "/attendance", "{}")).contains("seat", "mode", "grounds");
        correct(400, 4, "'mode':'REMOTE','arrived':'08:00'");
        correct(400, 4, "'mode':'REMOTE','stay':2");
        correct(409, 4, "'mode':'SUBSTITUTE'");
        correct(409, 4, "'mode':'ABSENT'");
    }

    @Test
    void thePageKeepsTheReasonsOfARefusedCorrection() throws Exception {
        decideWithThreeOfFour();
        String path = minutes.replace("/api", "");

        var visitor = as.visitor(secretary);
        mvc.perform(post(path + "/attendance")
                .with(visitor)
                .param("seat", council.seats().get(1).toString())
                .param("stay", "1")
                .param("arrived", "09:00")
                .param("left", "")
                .param("mode", "ABSENT")
                .param("grounds", "Estaba de viaje"));

        assertThat(Answer.of(mvc, 200, get(path + "/draft").with(visitor)))
                .contains("votó en el punto 1", "Estaba de viaje</textarea>", "value=\"09:00\"");
    }

    @Test
    void aChairWhoWasMarkedPresentByMistakeNeitherPresidesNorSigns() {
        closeWithoutVotes();
        assertThat(page(secretary, minutes + "/draft")).contains("name=\"replacement\"");

        correct(409, 0, "'mode':'ABSENT'");
        correct(422, 0, "'mode':'ABSENT','replacement':'%s'".formatted(username(member(4))));
        correct(409, 0, "'mode':'ABSENT','replacement':'%s'".formatted(username(member(0))));
        correct(200, 0, "'mode':'ABSENT','replacement':'%s'".formatted(username(member(2))));

        assertThat(chairsInMinutes()).containsExactly("member2 (ad hoc)");
        send(403, council.chair(), minutes + "/approve", "{}");
        approveAndSign(minutes, member(2), secretary);
    }

    @Test
    void aChairWhoCameLatePresidesFromTheArrival() {
        closeWithoutVotes();

        correct(200, 0, "'mode':'IN_PERSON','arrived':'09:20','replacement':'%s'".formatted(username(member(1))));

        assertThat(chairsInMinutes()).singleElement().asString().matches("member1 .*09:20; member0.*09:20");
        approveAndSign(minutes, council.chair(), secretary);
    }

    private void closeWithoutVotes() {
        begin("0", "1", "2", "3");
        clock.advance(Duration.ofMinutes(30));
        minutes = close(secretary);
    }

    private List<String> chairsInMinutes() {
        return JsonPath.read(
                client.text(secretary, get(minutes)), "$.text.parts[*].facts[?(@.label == 'Presidencia')].value");
    }

    private void decideWithThreeOfFour() {
        begin("0", "1", "2", "3");
        openPoint(secretary);
        send(
                200,
                secretary,
                session + "/items/1/show-of-hands",
                "{'data':{'hands':[{'vote':'APPROVE'},{'vote':'APPROVE'},{'vote':'APPROVE'},{}]}}");
        send(200, council.chair(), session + "/items/1/count", "{}");
        clock.advance(Duration.ofMinutes(30));
        minutes = close(secretary);
    }

    private String correct(int status, int seat, String fields) {
        return send(
                status,
                secretary,
                minutes + "/attendance",
                "{'seat':'%s',%s,'grounds':'Error de digitación'}"
                        .formatted(council.seats().get(seat), fields));
    }
}
