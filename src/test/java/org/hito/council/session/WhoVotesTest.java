package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.csrf;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

/** Tests who votes on an agenda item, who reads it, and what happens to one that a session leaves undecided. */
@HitoTest
class WhoVotesTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    PendingActionCollector pendingActionCollector;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void aDirectorAttendingAsSubstituteHasNoVoteOnTheirOwnMilestone() {
        SubmittedMilestone council = fixture.council(5, Rules.withSubstitutes(), List.of());
        UUID secretary = fixture.secretary(council);
        String seat =
                "/api/bodies/" + council.body() + "/seats/" + council.seats().get(4);
        client.ok(
                council.members().get(4),
                put(seat + "/substitute"),
                "{\"person\":\"director-" + council.director() + "\"}");
        String session = client.convened(secretary, council.body());
        clock.moveTo(client.planned(session, secretary));
        client.ok(
                secretary,
                post(session + "/attendance"),
                client.attendance(5, "0", "1", "2", "3").replace("ABSENT", "SUBSTITUTE"));
        String opened = client.ok(secretary, post(session + "/items/1/open"), null);

        assertThat(JsonPath.<Integer>read(opened, "$.present")).isEqualTo(5);
        assertThat(JsonPath.<Integer>read(opened, "$.agenda[0].present")).isEqualTo(4);
        assertThat(JsonPath.<List<String>>read(opened, "$.agenda[0].awaited"))
                .containsExactly("member0", "member1", "member2", "member3");
        assertThat(JsonPath.<List<String>>read(opened, "$.agenda[0].silent")).containsExactly("director");
        String hands = client.ok(secretary, get(session + "/items/1/show-of-hands"), null);
        assertThat(JsonPath.<List<String>>read(hands, "$.data.hands[*].name")).hasSize(4);

        fixture.vote(council, 1, Vote.RETURN);
        String page = session.substring("/api".length()) + "/items/1/hands";
        var typed = post(page).param("everybody", "APPROVE").param("hands[1].vote", "REJECT");
        for (int row = 0; row < 4; row++) {
            typed.param("_rows", council.seats().get(row).toString()).param("_shown", "hands[" + row + "]");
        }
        assertThat(Answer.of(mvc, 422, typed.with(as.visitor(secretary)).with(csrf())))
                .as("beside the row of who voted meanwhile, with everything that was typed")
                .contains("ya votó en su dispositivo", "Entidad 4 · member3");
        client.ok(
                secretary,
                post(session + "/items/1/show-of-hands"),
                "{\"data\":{\"everybody\":\"APPROVE\",\"hands\":[{},{},{}]}}");
        client.ok(secretary, post(session + "/items/1/count"), null);

        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
        assertThat(fixture.last(council).tally().cast()).isEqualTo(4);
    }

    @Test
    void theSessionSecretaryKeepsAccessToAnItemMovedToAWrittenVote() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        var agenda = client.filled(secretary, council.body());
        agenda.put("place", "Sala 3, meet.google.com/abc-defg").put("time", "9.30 a. m.");
        agenda.putArray("others").addObject().put("title", "Logo nuevo").put("text", "Cuál se usa");
        String session = client.convened(secretary, agenda);
        String page = session.substring("/api".length());
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(secretary))))
                .contains("href=\"https://meet.google.com/abc-defg\"");
        assertThat(calendar.at(client.planned(session, secretary)).toLocalTime())
                .hasToString("09:30");

        String last = calendar.today().plusDays(1).toString();
        UUID item = UUID.fromString(JsonPath.read(client.ok(secretary, get(session), null), "$.agenda[1].item"));
        client.ok(
                secretary,
                post(session + "/items/2/leave-out"),
                "{\"grounds\":\"Falta un boceto\",\"closes\":\"" + last + "\"}");
        String round = "/api/rounds/" + fixture.last(item).id();
        assertThat(JsonPath.<String>read(client.ok(secretary, get(round), null), "$.deadline"))
                .startsWith(last);
        assertThat(client.ok(secretary, get("/api/rounds?body=" + council.body()), null))
                .contains("Logo nuevo");
        client.ok(
                secretary,
                post(round + "/phoned-votes"),
                "{\"seat\":\"" + council.seats().get(1) + "\",\"vote\":\"APPROVE\"}");
    }

    @Test
    void aScheduledItemAcceptsQuestionsAndIsMarkedWhenItLacksAQuorum() {
        SubmittedMilestone council = fixture.council(5);
        UUID secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        String round = "/api/rounds/" + fixture.last(council).id();
        client.ok(council.members().get(1), post(round + "/questions"), "{\"text\":\"¿Cuántas empresas firmaron?\"}");
        client.refused(403, council.director(), post(round + "/questions"), "{\"text\":\"¿Y yo?\"}");
        assertThat(fixture.as(council.director(), pendingActionCollector::mine))
                .anyMatch(it -> it.key().equals("council.question.awaited"));

        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(5, "0", "1"));
        client.ok(secretary, post(session + "/items/1/open"), null);

        assertThat(Answer.of(
                        mvc, 200, get("/rounds/" + fixture.last(council).id()).with(as.visitor(secretary))))
                .contains("<span class=\"state\">Sin quórum</span></p>");
        client.ok(secretary, post(session + "/close"), "{}");
        assertThat(fixture.as(council.chair(), pendingActionCollector::mine))
                .anyMatch(it -> it.key().equals("portfolio.left.CHAIR.no-quorum"));
    }
}
