package org.hito.council.round;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.council.body.Bodies;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;

@HitoTest
class WaitForAllPresentTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    CouncilCommands councils;

    @Autowired
    Bodies bodies;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private SubmittedMilestone council;
    private UUID secretary;

    @Test
    void aSettledVoteStillTakesTheBallotsOfThosePresent() {
        openPoint(true, 7);
        approve(4);
        assertThat(round()).contains("faltan los votos de 3 miembros presentes");

        fixture.vote(council, 4, Vote.REJECT);
        fixture.vote(council, 5, Vote.ABSTAIN);
        assertThat(fixture.last(council).open()).isTrue();
        fixture.vote(council, 6, Vote.APPROVE);

        assertThat(fixture.last(council).tally().count(Vote.REJECT)).isEqualTo(1);
        assertThat(round()).contains("\"outcome\":\"APPROVED\"", "\"endedBy\":\"ALL_PRESENT_VOTED\"");
    }

    @Test
    void absentMembersAreNotWaitedFor() {
        openPoint(true, 5);
        approve(3);
        fixture.vote(council, 3, Vote.REJECT);
        fixture.vote(council, 4, Vote.REJECT);

        assertThat(fixture.last(council).end().by()).isEqualTo(EndedBy.ALL_PRESENT_VOTED);
        assertThat(fixture.openTasks(council)).isZero();
    }

    @Test
    void theVoteClosesWhenTheLastUndecidedMemberLeaves() {
        String session = openPoint(true, 5);
        approve(4);

        client.ok(secretary, post(session + "/attendance"), present(4));

        assertThat(fixture.last(council).end().outcome()).isEqualTo(Outcome.APPROVED);
    }

    @Test
    void theChairCanCountWithoutWaiting() {
        String session = openPoint(true, 7);
        approve(4);

        client.ok(council.chair(), post(session + "/items/1/count"), null);

        assertThat(fixture.last(council).end().by()).isEqualTo(EndedBy.SESSION);
    }

    @Test
    void writtenVotesAndBodiesWithoutTheSettingCloseOnceSettled() {
        openPoint(false, 7);
        approve(4);
        assertThat(fixture.last(council).end().by()).isEqualTo(EndedBy.SETTLED);

        council = fixture.council(7, CouncilRule.SIMPLE.withWaitForAllPresent(true), List.of());
        approve(4);
        assertThat(fixture.last(council).end().by()).isEqualTo(EndedBy.SETTLED);
    }

    @Test
    void aRequestWithoutTheSettingMeansOnForANewBodyAndUnchangedForAnExistingOne() {
        UUID admin = fixture.person("admin", "ADMINISTRATOR");
        String created = client.refused(
                201,
                admin,
                post("/api/bodies"),
                "{\"kind\":\"COMMITTEE\",\"name\":\"%s\",\"settings\":{}}".formatted(UUID.randomUUID()));
        String body = "/api/bodies/" + JsonPath.read(created, "$.id");
        assertThat(waits(created)).isTrue();
        String bare = "{\"kind\":\"COMMITTEE\",\"name\":\"%s\"}".formatted(UUID.randomUUID());
        assertThat(waits(client.refused(201, admin, post("/api/bodies"), bare))).isTrue();

        assertThat(waits(client.ok(admin, put(body + "/settings"), "{\"noticeDays\":3}")))
                .isTrue();
        assertThat(waits(client.refused(201, admin, post(body + "/rules"), "{\"settings\":{}}")))
                .isTrue();
        assertThat(waits(client.ok(admin, put(body + "/settings"), "{\"waitForAllPresent\":false}")))
                .isFalse();
        assertThat(waits(client.ok(admin, put(body + "/settings"), "{\"noticeDays\":4}")))
                .isFalse();
    }

    @Test
    void aBodyCreatedInTheBrowserWaits() {
        String name = "Comité " + UUID.randomUUID();
        Answer.of(
                mvc,
                302,
                post("/bodies")
                        .param("kind", "COMMITTEE")
                        .param("name", name)
                        .with(as.visitor(fixture.person("admin", "ADMINISTRATOR"))));

        assertThat(bodies.all())
                .filteredOn(it -> it.name().equals(name))
                .extracting(it -> it.rule().waitForAllPresent())
                .containsExactly(true);
    }

    @Test
    void anExistingBodyIsOfferedTheSettingAndKeepsItsPlannedRule() {
        council = fixture.council(3);
        String page = "/bodies/" + council.body();
        String offer = page + "/rule/wait-for-all-present";
        fixture.run(
                council.admin(),
                () -> councils.changeRule(
                        council.body(), Rules.notice(9), calendar.today().plusDays(10)));
        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(council.admin()))))
                .contains(offer);

        client.refused(403, council.chair(), post("/api" + offer), null);
        client.ok(council.admin(), post("/api" + offer), null);

        assertThat(Answer.of(mvc, 200, get(page).with(as.visitor(council.admin()))))
                .doesNotContain(offer);
        assertThat(bodies.get(council.body()).rule()).isEqualTo(CouncilRule.SIMPLE.withWaitForAllPresent(true));
        clock.advance(Duration.ofDays(10));
        assertThat(bodies.get(council.body()).rule()).isEqualTo(Rules.notice(9).withWaitForAllPresent(true));
    }

    private String openPoint(boolean wait, int present) {
        council = fixture.council(7, CouncilRule.SIMPLE.withWaitForAllPresent(wait), List.of());
        secretary = fixture.secretary(council);
        String session = client.convened(secretary, council.body());
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), present(present));
        client.ok(secretary, post(session + "/items/1/open"), null);
        return session;
    }

    private String present(int members) {
        return client.attendance(
                7, IntStream.range(0, members).mapToObj(String::valueOf).toArray(String[]::new));
    }

    private void approve(int members) {
        IntStream.range(0, members).forEach(it -> fixture.vote(council, it, Vote.APPROVE));
    }

    private String round() {
        return client.ok(
                council.chair(), get("/api/rounds/" + fixture.last(council).id()), null);
    }

    private static boolean waits(String json) {
        return JsonPath.read(json, "$.settings.waitForAllPresent");
    }
}
