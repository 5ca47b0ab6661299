package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Rules;
import org.hito.platform.MovableClock;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.node.ObjectNode;

/** Tests convening and rescheduling a session on its pages without JavaScript. */
@HitoTest
class SessionPageTest {

    private static final String WARNING = "Las 09:00 de hoy ya pasaron.";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void conveningNeedsWarningsConfirmedAndThePageReschedulesTheSession() throws Exception {
        clock.moveTo(Instant.parse("2027-05-03T15:00:00Z"));
        SubmittedMilestone council = fixture.council(3, Rules.notice(0), List.of());
        fixture.secretary(council);
        ObjectNode data = client.filled(council.chair(), council.body());
        String form = "/bodies/" + council.body() + "/sessions/new";

        String warned = answer(200, council.chair(), filled(post(form), data)).getContentAsString();
        assertThat(warned).contains(WARNING, "name=\"_warned\"", "Confirmar y continuar");
        assertThat(answer(200, council.chair(), filled(post(form), data).param("_warned", WARNING))
                        .getContentAsString())
                .as("the button that was pressed before answers nothing")
                .contains(WARNING);
        String session = answer(
                        302, council.chair(), filled(post(form), data, "anyway").param("_warned", WARNING))
                .getRedirectedUrl();
        assertThat(session).startsWith("/sessions/");

        assertThat(answer(200, council.chair(), get(session)).getContentAsString())
                .contains("action=\"" + session + "/move\"", "value=\"2027-05-03\"", "value=\"09:00\"");
        answer(
                302,
                council.chair(),
                post(session + "/move").param("date", "2027-05-05").param("time", "14:30"));
        assertThat(answer(200, council.chair(), get(session)).getContentAsString())
                .contains("value=\"2027-05-05\"", "value=\"14:30\"", "y se reprogramó.");
    }

    @Test
    void closingNamesEachUntreatedPointAndWhatHappensToIt() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        String sentence = "«" + fixture.last(council).item().title() + "» pasa a votación por escrito.";

        assertThat(answer(200, secretary, get("/sessions/" + client.id(session)))
                        .getContentAsString())
                .contains("modificar. " + sentence, "<li>" + sentence);
    }

    @Test
    void theConveningFormShowsAllErrorsAtOnceAndAcceptsTwelveHourTimes() throws Exception {
        clock.moveTo(Instant.parse("2027-05-03T15:00:00Z"));
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        ObjectNode data = client.filled(secretary, council.body());
        String form = "/bodies/" + council.body() + "/sessions/new";
        String day = data.path("date").asString();

        data.put("date", "2027-04-01").put("time", "temprano").put("place", "");
        assertThat(answer(422, secretary, filled(post(form), data)).getContentAsString())
                .contains("Escriba una fecha a partir del", "Use este formato: 09:00", "value=\"temprano\"")
                .doesNotContainPattern("como máximo \\d");
        data.put("date", day).put("time", "9:15 pm").put("place", "Sala 3");
        String session = answer(302, secretary, filled(post(form), data)).getRedirectedUrl();
        assertThat(answer(200, secretary, get(session)).getContentAsString()).contains("value=\"21:15\"");
    }

    private static MockHttpServletRequestBuilder filled(MockHttpServletRequestBuilder request, ObjectNode data) {
        return filled(request, data, "complete");
    }

    private static MockHttpServletRequestBuilder filled(
            MockHttpServletRequestBuilder request, ObjectNode data, String button) {
        data.properties().forEach(field -> {
            if (field.getValue().isArray()) {
                field.getValue().forEach(it -> request.param(field.getKey(), it.asString()));
            } else {
                request.param(field.getKey(), field.getValue().asString());
            }
        });
        return request.param("_action", button);
    }

    private MockHttpServletResponse answer(int status, UUID person, MockHttpServletRequestBuilder request)
            throws Exception {
        MockHttpServletResponse response =
                mvc.perform(request.with(as.visitor(person))).andReturn().getResponse();
        response.setCharacterEncoding("UTF-8");
        assertThat(response.getStatus()).as(response.getContentAsString()).isEqualTo(status);
        return response;
    }
}
