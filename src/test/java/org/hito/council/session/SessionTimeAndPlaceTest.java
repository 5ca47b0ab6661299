package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.hito.council.rule.CouncilRule;
import org.hito.testing.Answer;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActions;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class SessionTimeAndPlaceTest extends SessionFixture {

    @Autowired
    List<PendingActions> pendingActions;

    @Test
    void aSessionWithAbsenteesStartsAtMostHalfAnHourEarly() throws Exception {
        convene(CouncilRule.SIMPLE);
        clock.moveTo(planned.minus(Duration.ofMinutes(30)).minusSeconds(1));
        String three = client.attendance(5, "0", "1", "2");
        List<String> tasks = JsonPath.read(
                client.text(secretary, get("/api/tasks")), "$.items[?(@.definition == 'record-attendance')].id");

        assertThat(client.refused(409, secretary, post(session + "/attendance"), three))
                .contains("media hora");
        assertThat(client.refused(409, secretary, post("/api/tasks/" + tasks.get(0) + "/complete"), three))
                .contains("media hora");
        var fromPage = post(session.replace("/api", "") + "/attendance")
                .with(as.visitor(secretary))
                .param("seat-" + council.seats().get(0), "IN_PERSON");
        mvc.perform(fromPage);
        assertThat(read("$.status")).isEqualTo("CONVENED");

        clock.advance(Duration.ofSeconds(1));
        mvc.perform(fromPage);
        assertThat(read("$.status")).isEqualTo("OPEN");
    }

    @Test
    void aFullCouncilCanStartHoursEarly() {
        convene(CouncilRule.SIMPLE);
        clock.moveTo(planned.minus(Duration.ofHours(8)));

        attend(secretary, "0", "1", "2", "3", "4");

        assertThat(read("$.status")).isEqualTo("OPEN");
    }

    @Test
    void theVenueChangesWithoutNoticeUntilTheSessionEnds() {
        convene(CouncilRule.SIMPLE);
        clock.moveTo(planned.minus(Duration.ofMinutes(10)));
        String move = session + "/move";

        send(403, member(1), move, "{'place':'Sala 9'}");
        send(422, secretary, move, "{'place':' '}");
        send(200, secretary, move, "{'place':'Sala 9'}");
        send(409, secretary, move, "{'place':'Sala 9'}");

        assertThat(client.planned(session, secretary)).isEqualTo(planned);
        assertThat(page(member(1), session + "/calendar.ics")).contains("LOCATION:Sala 9", "SEQUENCE:1");
        assertThat(page(member(1), "/")).contains("cambió de lugar: Sala 9");
        attend(secretary, "0", "1", "2");
        send(200, secretary, move, "{'place':'https://video.example.org/consejo'}");
        assertThat(page(member(1), session)).contains("href=\"https://video.example.org/consejo\"");
        close(secretary);
        send(409, secretary, move, "{'place':'Sala 1'}");
        assertThat(differences()).isEmpty();
    }

    @Test
    void dateAndVenueChangeTogether() {
        convene(CouncilRule.SIMPLE);

        send(
                200,
                secretary,
                session + "/move",
                "{'place':'Sala 9','date':'%s'}"
                        .formatted(calendar.dayOf(planned).plusDays(7)));

        assertThat(read("$.place")).isEqualTo("Sala 9");
        assertThat(client.planned(session, secretary)).isEqualTo(planned.plus(Duration.ofDays(7)));
        assertThat(differences()).isEmpty();
    }

    @Test
    void theChairCanFollowTheReminderOnItsLastDay() {
        begin("0", "1");
        openPoint(secretary);
        close(secretary);
        clock.moveTo(calendar.startOf(LocalDate.parse(reminders().get(0).args().get("until"))));
        assertThat(page(council.chair(), "/")).contains("Envíe una nueva convocatoria", "puede celebrarse desde el");

        String earliest = reminders().get(0).args().get("earliest");
        client.convened(
                council.chair(), client.filled(council.chair(), council.body()).put("date", earliest));

        assertThat(reminders()).isEmpty();
    }

    private List<PendingAction> reminders() {
        return fixture.as(
                council.chair(),
                () -> pendingActions.stream()
                        .flatMap(it -> it.mine().stream())
                        .filter(it -> it.key().startsWith("portfolio.left.CHAIR"))
                        .toList());
    }

    @Test
    void thePageKeepsTheAttendanceOfARefusedEarlyStart() {
        convene(CouncilRule.SIMPLE);
        String path = session.replace("/api", "");
        var visitor = as.visitor(secretary);

        Answer.of(
                mvc,
                302,
                post(path + "/attendance")
                        .with(visitor)
                        .param("seat-" + council.seats().get(0), "REMOTE"));

        assertThat(Answer.of(mvc, 200, get(path).with(visitor))).contains("is-bad", "value=\"REMOTE\" selected");
        assertThat(read("$.status")).isEqualTo("CONVENED");
    }

    @Test
    void nobodyIsPreselectedAsPresent() {
        convene(CouncilRule.SIMPLE);
        send(200, member(1), session + "/apologies", "{}");
        clock.moveTo(planned);
        List<String> tasks = JsonPath.read(
                client.text(secretary, get("/api/tasks")), "$.items[?(@.definition == 'record-attendance')].id");

        assertThat(JsonPath.<List<String>>read(
                        client.text(secretary, get("/api/tasks/" + tasks.get(0) + "/form")), "$.data.seats[*].mode"))
                .containsExactly("ABSENT");
        Answer.of(mvc, 302, get("/tasks/" + tasks.get(0)).with(as.visitor(secretary)));
        assertThat(page(secretary, session))
                .containsOnlyOnce("value=\"ABSENT\" selected")
                .doesNotContain("value=\"IN_PERSON\" selected");

        String path = session.replace("/api", "");
        var visitor = as.visitor(secretary);
        Answer.of(
                mvc,
                302,
                post(path + "/attendance")
                        .with(visitor)
                        .param("seat-" + council.seats().get(0), ""));
        assertThat(Answer.of(mvc, 200, get(path).with(visitor))).contains("Elija la asistencia de cada miembro");
        assertThat(read("$.status")).isEqualTo("CONVENED");
    }

    @Test
    void aSessionMovesOnlineAndItsMinutesSayThatTheQuorumWasLost() {
        convene(CouncilRule.SIMPLE);
        send(422, secretary, session + "/move", "{'mode':'RADIO'}");
        send(200, secretary, session + "/move", "{'mode':'REMOTE'}");
        assertThat(read("$.mode")).isEqualTo("REMOTE");
        clock.moveTo(planned);
        send(
                200,
                secretary,
                session + "/attendance",
                client.attendance(5, "0", "1", "2").replace("IN_PERSON", "REMOTE"));
        send(
                200,
                secretary,
                session + "/attendance",
                client.attendance(5, "0", "1").replace("IN_PERSON", "REMOTE"));

        assertThat(client.text(secretary, get(close(secretary))))
                .contains("(reunión virtual)", "El quórum faltó", "verificó la identidad")
                .doesNotContain("se mantuvo");
        assertThat(differences()).isEmpty();
    }
}
