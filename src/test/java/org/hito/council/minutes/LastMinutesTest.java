package org.hito.council.minutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.node.ObjectNode;

/** Tests that a council approves or returns the minutes of its last session as the first item of the next one. */
@HitoTest
class LastMinutesTest {

    private static final String POINT = "Aprobación del acta núm. 1";
    private static final String MILESTONE = "M1 Actores movilizados";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MockMvc mvc;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    As as;

    SubmittedMilestone council;
    UUID secretary;
    String minutes;

    @BeforeEach
    void aSessionIsOver() {
        council = fixture.council(3);
        secretary = fixture.secretary(council);
        String session = begun(client.convened(secretary, council.body()));
        client.ok(secretary, post(session + "/close"), "{}");
        String found = client.ok(secretary, get("/api/minutes?session=" + client.id(session)), null);
        minutes = "/api/minutes/" + JsonPath.read(found, "$.items[0].id");
    }

    @Test
    void minutesApprovedWithoutObjectionAreUnchangedAndAwaitSignatures() {
        String session = convened();
        assertThat(JsonPath.<List<String>>read(client.ok(secretary, get(session), null), "$.agenda[*].title"))
                .containsExactly(POINT, MILESTONE);
        client.refused(409, council.chair(), post(minutes + "/approve"), null);
        String digest = read("$.digest");

        String round = opened(session);
        client.refused(409, secretary, post(minutes + "/points/0"), "{\"data\":{\"title\":\"Otra cosa\"}}");
        client.ok(council.chair(), post(round + "/consent"), null);
        clock.advance(Duration.ofMinutes(3));
        client.ok(council.chair(), post(session + "/items/1/count"), null);

        assertThat(this.<String>read("$.status")).isEqualTo("APPROVED");
        assertThat(this.<String>read("$.digest")).isEqualTo(digest);
        assertThat("/api/rounds/" + read("$.approval.round")).isEqualTo(round);
        assertThat(this.<List<String>>read("$.may")).contains("sign");
        assertThat(client.auditLogOf(council.body())).contains("council.minutes-carried");
    }

    @Test
    void returnedMinutesBecomeADraftWithCommentsAndAreProposedAgain() {
        String session = convened();
        String round = opened(session);
        for (UUID member : council.members().subList(0, 2)) {
            client.ok(
                    member,
                    put(round + "/ballot"),
                    "{\"data\":{\"vote\":\"RETURN\",\"grounds\":\"Falta quién presentó\"}}");
        }

        assertThat(this.<String>read("$.status")).isEqualTo("DRAFT");
        String draft = client.ok(secretary, get(minutes + "/draft"), null);
        assertThat(JsonPath.<List<String>>read(draft, "$.points[?(@.number == 0)].comments[*].text"))
                .hasSize(2)
                .containsOnly("Falta quién presentó");
        assertThat(form()).contains(POINT);
        client.refused(409, council.chair(), post(minutes + "/approve"), null);
        attended(0);
        client.ok(council.chair(), post(minutes + "/approve"), null);
        assertThat(form()).doesNotContain(POINT);
    }

    @Test
    void voteOpensOnlyAfterCommentsAreResolvedAndCanOnlyApproveOrReturn() {
        String session = convened();
        LocalDate held = calendar.dayOf(client.planned(session, secretary));
        share(held.plusDays(3));
        client.ok(
                council.members().get(1), post(minutes + "/points/0/comments"), "{\"text\":\"Falta quién presentó\"}");
        assertThat(page(session))
                .contains("El acta recibe comentarios hasta el", minutes.substring("/api".length()) + "/draft");

        begun(session);
        client.refused(409, secretary, post(session + "/items/1/open"), null);
        share(held);
        assertThat(page(session)).contains("Hay comentarios al acta sin atender.");
        client.refused(409, secretary, post(session + "/items/1/open"), null);
        attended(0);
        String now = client.ok(secretary, post(session + "/items/1/open"), null);

        String round = "/api/rounds/" + JsonPath.read(now, "$.agenda[0].round");
        client.refused(409, council.members().get(1), post(minutes + "/points/0/comments"), "{\"text\":\"Tarde\"}");
        assertThat(client.refused(
                        422,
                        council.chair(),
                        put(round + "/ballot"),
                        "{\"data\":{\"vote\":\"REJECT\",\"grounds\":\"No fue así\"}}"))
                .contains("vote");
        assertThat(jdbc.queryForList("""
                        SELECT audit_readable(v.data) ->> 'detail' FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.actor = ? AND e.event = 'access.refused'
                        """, String.class, council.chair()))
                .as("a vote that the matter does not admit is refused by a rule")
                .containsExactly("form.error.option.ruled-out");
        assertThat(Answer.of(mvc, 200, get(round.substring("/api".length())).with(as.visitor(council.chair()))))
                .contains("value=\"RETURN\"")
                .doesNotContain("value=\"APPROVE_WITH_CONDITIONS\"", "value=\"REJECT\"");
    }

    private void share(LocalDate until) {
        client.ok(secretary, post(minutes + "/sharing"), "{\"until\":\"" + until + "\"}");
    }

    /** Edits the agenda item in the minutes, leaving the discussion text as it was, as an editor who has read it would. */
    private void attended(int point) {
        client.ok(
                secretary,
                post(minutes + "/points/" + point),
                "{\"data\":{\"title\":\"Además se trató\",\"discussed\":\"Presentó la Cámara.\"}}");
    }

    private String page(String session) {
        return Answer.of(mvc, 200, get(session.substring("/api".length())).with(as.visitor(secretary)));
    }

    @Test
    void minutesOfACancelledAgendaAreProposedAgainUntilTheChairApprovesThem() {
        String session = convened();
        client.ok(secretary, post(session + "/cancel"), "{\"grounds\":\"La sala no está libre\"}");
        assertThat(form()).containsOnlyOnce(POINT);

        client.ok(council.chair(), post(minutes + "/approve"), null);

        assertThat(form()).doesNotContain(POINT);
    }

    private String convened() {
        ObjectNode data = client.filled(secretary, council.body());
        assertThat(data.path("items"))
                .as("nobody was asked for comments, so that nobody expects them")
                .hasSize(1);
        data.withArray("items").add(minutes.substring("/api/minutes/".length()));
        return client.convened(secretary, data);
    }

    private String begun(String session) {
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        return session;
    }

    /** @return the path of the round that votes on the minutes */
    private String opened(String session) {
        String now = client.ok(secretary, post(begun(session) + "/items/1/open"), null);
        return "/api/rounds/" + JsonPath.read(now, "$.agenda[0].round");
    }

    private <T> T read(String path) {
        return JsonPath.read(client.ok(council.chair(), get(minutes), null), path);
    }

    private String form() {
        return client.ok(secretary, get("/api/forms/convene-session?body=" + council.body()), null);
    }
}
