package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.hito.testing.TestClock;
import org.hito.workflow.task.pending.InAppNotifications;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;

/**
 * Tests what surrounds a vote: its closing time, members' questions, votes by phone, late votes, and who will attend a
 * session.
 */
@HitoTest
@ExtendWith(SendsTwice.class)
class BeforeTheVoteTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MovableClock clock;

    @Autowired
    PendingActionCollector pendingActionCollector;

    @Autowired
    InAppNotifications inAppNotifications;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Test
    void theChairChoosesWhenAWrittenVoteClosesWithinTheRule() {
        SubmittedMilestone council = fixture.council(3);
        String round = round(council);
        Instant ruled = fixture.last(council).deadline();
        LocalDate last = LocalDate.ofInstant(ruled, TestClock.ZONE);
        client.refused(403, council.members().get(1), post(round + "/deadline"), at(last, "17:00"));
        client.refused(
                409,
                council.chair(),
                post(round + "/deadline"),
                at(LocalDate.ofInstant(clock.instant(), TestClock.ZONE), "23:00"));
        client.refused(409, council.chair(), post(round + "/deadline"), at(last.plusDays(1), "08:00"));

        String set = client.ok(council.chair(), post(round + "/deadline"), at(last, "17:00"));
        assertThat(JsonPath.<String>read(set, "$.deadline")).startsWith(last + "T17:00");
        clock.moveTo(fixture.last(council).deadline().plus(Duration.ofMinutes(1)));
        client.refused(409, council.members().get(1), post(round + "/questions"), "{\"text\":\"¿Llegué a tiempo?\"}");
    }

    @Test
    void anotherDeadlineIsNotOfferedOnTheLastPossibleDay() {
        SubmittedMilestone council = fixture.council(3);
        String round = round(council);
        assertThat(JsonPath.<List<String>>read(client.text(council.chair(), get(round)), "$.may"))
                .contains("deadline");

        clock.moveTo(fixture.last(council).deadline().minus(Duration.ofHours(1)));

        assertThat(JsonPath.<List<String>>read(client.text(council.chair(), get(round)), "$.may"))
                .contains("adjourn")
                .doesNotContain("deadline");
    }

    @Test
    void aVoteByPhoneCountsAtTheClosingUnlessItsMemberObjects() {
        SubmittedMilestone council = fixture.council(5);
        UUID secretary = fixture.secretary(council);
        String round = round(council);
        client.refused(403, council.members().get(1), post(round + "/phoned-votes"), phoned(council, 2, "APPROVE"));
        client.refused(422, secretary, post(round + "/phoned-votes"), phoned(council, 1, "REJECT"));
        for (int seat : List.of(1, 2, 3)) {
            client.ok(secretary, post(round + "/phoned-votes"), phoned(council, seat, "APPROVE"));
        }
        assertThat(fixture.last(council).tally().cast())
                .as("only notes until then")
                .isZero();
        assertThat(votes(round, council.members().get(4))).containsOnlyNulls();
        assertThat(votes(round, council.members().get(1))).contains("APPROVE");

        client.ok(council.members().get(1), post(round + "/phoned-votes/objection"), "{\"grounds\":\"No llamé\"}");
        client.refused(
                409, council.members().get(1), post(round + "/phoned-votes/objection"), "{\"grounds\":\"No llamé\"}");
        fixture.vote(council, 3, Vote.RETURN);
        fixture.vote(council, 4, Vote.APPROVE);
        assertThat(noticesOf(council.members().get(2))).contains("council.vote-phoned");
        client.refused(409, council.chair(), post(round + "/close"), "{}");
        client.ok(
                secretary,
                post(round + "/phoned-votes"),
                "{\"seat\":\"%s\",\"told\":true}".formatted(council.seats().get(2)));
        client.ok(council.chair(), post(round + "/close"), "{\"grounds\":\"Ya votaron todos\"}");
        assertThat(noticesOf(council.members().get(2)))
                .as("she can still object")
                .contains("council.vote-phoned");
        assertThat(noticesOf(council.members().get(3)))
                .as("her own ballot replaced it")
                .doesNotContain("council.vote-phoned");
        assertThat(fixture.last(council).tally().votes())
                .containsEntry(Vote.APPROVE, 2)
                .containsEntry(Vote.RETURN, 1);
        assertThat(page("/rounds/" + fixture.last(council).id(), secretary))
                .as("whoever did not cast it")
                .containsOnlyOnce("por teléfono, lo registró ");
        String minutes = client.refused(
                201,
                secretary,
                post("/api/minutes/votes/" + fixture.last(council).id()),
                "{}");
        assertThat(client.ok(secretary, get("/api/minutes/" + JsonPath.read(minutes, "$.id")), null))
                .contains("(por teléfono)", "A favor, por teléfono; lo registró ");
    }

    @Test
    void theWholeCouncilReadsWhatAMemberAsksAndTheDirectorAnswers() {
        SubmittedMilestone council = fixture.council(3);
        String round = round(council);
        client.refused(403, council.director(), post(round + "/questions"), "{\"text\":\"¿Y yo?\"}");
        String asked = client.ok(
                council.members().get(1), post(round + "/questions"), "{\"text\":\"¿Cuántas empresas firmaron?\"}");
        String question = round + "/questions/" + JsonPath.read(asked, "$[0].id") + "/answer";
        assertThat(fixture.as(council.director(), pendingActionCollector::mine))
                .anyMatch(it -> it.key().equals("council.question.awaited"));
        client.refused(403, council.members().get(2), post(question), "{\"text\":\"Muchas\"}");
        client.ok(council.director(), post(question), "{\"text\":\"Doce\"}");
        client.refused(409, council.director(), post(question), "{\"text\":\"Trece\"}");
        assertThat(JsonPath.<List<String>>read(
                        client.ok(council.members().get(2), get(round + "/questions"), null), "$[*].answer"))
                .containsExactly("Doce");
    }

    @Test
    void aLateVoteIsRejectedWithItsReasonShownAndALinkToTheResult() throws Exception {
        SubmittedMilestone council = fixture.council(3);
        String page = "/rounds/" + fixture.last(council).id();
        fixture.vote(council, 0, Vote.APPROVE);
        fixture.vote(council, 1, Vote.APPROVE);
        MockHttpServletResponse late = mvc.perform(post(page + "/ballot")
                        .param("vote", "RETURN")
                        .param("grounds", "Falta el mapa del cluster")
                        .with(as.visitor(council.members().get(2))))
                .andReturn()
                .getResponse();
        late.setCharacterEncoding("UTF-8");
        assertThat(late.getStatus()).isEqualTo(409);
        assertThat(late.getContentAsString())
                .contains("Su voto llegó tarde", "Falta el mapa del cluster", "href=\"#count-title\"");
    }

    @Test
    void membersExcuseThemselvesAndGuestsComeForOnePoint() {
        SubmittedMilestone council = fixture.council(3);
        UUID secretary = fixture.secretary(council);
        UUID member = council.members().get(1);
        String session = client.convened(secretary, council.body());
        client.ok(member, post(session + "/apologies"), "{\"grounds\":\"Estoy de viaje\"}");
        client.refused(403, secretary, post(session + "/apologies"), "{}");
        assertThat(apologies(session, secretary)).containsExactly("Estoy de viaje");
        assertThat(apologies(session, council.members().get(2)))
                .as("reasons are for whoever runs the session")
                .isEmpty();
        String form = client.ok(secretary, get(session + "/attendance"), null);
        assertThat(JsonPath.<List<String>>read(form, "$.data.seats[*].mode")).containsExactly("ABSENT");
        assertThat(JsonPath.<String>read(form, "$.data.seats[1].mode")).isEqualTo("ABSENT");

        String guests = client.ok(
                secretary, post(session + "/items/1/guests"), "{\"name\":\"Marta Ruiz, Universidad de Antioquia\"}");
        assertThat(JsonPath.<List<String>>read(guests, "$.agenda[0].guests[*].name"))
                .containsExactly("Marta Ruiz, Universidad de Antioquia");
        client.refused(403, member, post(session + "/items/1/guests"), "{\"name\":\"Yo\"}");
        client.ok(member, post(session + "/apologies"), "{\"comes\":true}");
        assertThat(apologies(session, secretary)).isEmpty();
    }

    private String page(String path, UUID reader) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(reader)));
    }

    private String round(SubmittedMilestone council) {
        return "/api/rounds/" + fixture.last(council).id();
    }

    private static String at(LocalDate day, String time) {
        return "{\"date\":\"" + day + "\",\"time\":\"" + time + "\",\"grounds\":\"Hay un festivo\"}";
    }

    private List<String> noticesOf(UUID person) {
        return fixture.as(
                person,
                () -> inAppNotifications.mine(20).stream()
                        .map(InAppNotifications.InAppNotification::event)
                        .toList());
    }

    private static String phoned(SubmittedMilestone council, int seat, String vote) {
        return "{\"seat\":\"" + council.seats().get(seat) + "\",\"vote\":\"" + vote + "\"}";
    }

    private List<String> votes(String round, UUID reader) {
        return JsonPath.read(client.ok(reader, get(round + "/phoned-votes"), null), "$[*].vote");
    }

    private List<String> apologies(String session, UUID reader) {
        return JsonPath.<List<String>>read(client.ok(reader, get(session), null), "$.attendance[*].apologies").stream()
                .filter(java.util.Objects::nonNull)
                .toList();
    }
}
