package org.hito.council.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.audit.RecordCheck;
import org.hito.council.body.Bodies;
import org.hito.council.body.Position;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Rules;
import org.hito.council.session.SessionClient;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.node.ObjectNode;

@HitoTest
class ChairCandidatesTest {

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
    RecordCheck records;

    private SubmittedMilestone council;
    private UUID secretary;
    private UUID item;
    private List<UUID> members;

    @BeforeEach
    void seatCouncil() {
        council = fixture.council(4, Rules.choicesInWriting(), List.of());
        secretary = fixture.secretary(council);
        members = new ArrayList<>(council.members());
    }

    @AfterEach
    void noChangeRaisesATamperAlarm() {
        assertThat(records.on("/bodies/" + council.body())).isEmpty();
        assertThat(records.on("/rounds/" + fixture.last(item).id())).isEmpty();
    }

    @Test
    void aCandidateWhoLostTheSeatLeavesTheBallotAndTheMinutesSaySo() {
        propose("SESSION");
        ObjectNode agenda = client.filled(secretary, council.body());
        agenda.putArray("items").add(item.toString());
        String session = client.convened(secretary, agenda);
        replace(1);
        assertThat(JsonPath.<List<Boolean>>read(
                        client.ok(secretary, get(session), null), "$.agenda[0].choice.options[*].withdrawn"))
                .containsExactly(true, false);
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(4, "0", "1", "2", "3"));
        client.ok(secretary, post(session + "/items/1/open"), null);

        choose(422, 0, 1);
        allChoose(2);
        client.ok(secretary, post(session + "/close"), "{}");

        String minutes =
                JsonPath.read(client.ok(secretary, get("/api/minutes?body=" + council.body()), null), "$.items[0].id");
        assertThat(client.ok(secretary, get("/api/minutes/" + minutes), null))
                .contains("Se retiró de la votación la opción member1 (Entidad 2)");
        assertThat(chairNextMonth()).isEqualTo(members.get(2));
    }

    @Test
    void votesForACandidateWhoLeavesDuringTheElectionElectNobody() {
        propose("WRITING");
        IntStream.range(0, 3).forEach(it -> choose(200, it, 1));
        replace(1);
        choose(200, 3, 0);

        assertThat(fixture.last(item).chosen()).isEmpty();
        assertThat(chairNextMonth()).isEqualTo(council.chair());
    }

    @Test
    void aCandidateWhoseAccountIsClosedIsNotElected() {
        propose("WRITING");
        IntStream.range(0, 3).forEach(it -> choose(200, it, 1));
        client.ok(council.admin(), patch("/api/people/" + members.get(1)), "{\"enabled\":false}");
        choose(200, 3, 0);

        assertThat(fixture.last(item).withdrawnOptions()).containsExactly(1);
        assertThat(chairNextMonth()).isEqualTo(council.chair());
    }

    @Test
    void theSuccessorOfAChairElectDoesNotTakeOffice() {
        propose("WRITING");
        allChoose(1);
        replace(1);

        assertThat(bodies.chairsElect(council.body())).isEmpty();
        assertThat(chairNextMonth()).isEqualTo(council.chair());
    }

    @Test
    void theElectionCanBeRepeatedForTheSameDate() {
        clock.moveTo(calendar.startOf(calendar.today().plusDays(1)));
        propose("WRITING");
        allChoose(1);
        replace(1);
        propose("WRITING");
        allChoose(2);

        assertThat(chairNextMonth()).isEqualTo(members.get(2));
    }

    @Test
    void theSuccessorOfAnElectedChairDoesNotInheritTheOffice() {
        propose("WRITING");
        allChoose(1);
        assertThat(chairNextMonth()).isEqualTo(members.get(1));

        replace(1);

        assertThat(chairNextMonth()).isEqualTo(council.chair());
    }

    /** The holders of seats 1 and 2 are the candidates, as options 1 and 2. */
    private void propose(String way) {
        String question = """
                {"data":{"title":"Presidencia","text":"Elegir a quien preside","about":"CHAIR","candidates":["%s","%s"],
                  "from":"%s","by":"MOST_VOTES","tie":"NOBODY","way":"%s"}}
                """.formatted(
                council.seats().get(1), council.seats().get(2), calendar.today().plusDays(20), way);
        item = UUID.fromString(JsonPath.read(
                client.refused(201, secretary, post("/api/bodies/" + council.body() + "/choices"), question),
                "$.item"));
    }

    private void replace(int seat) {
        members.set(seat, fixture.person("successor", null));
        fixture.run(
                council.admin(),
                () -> councils.giveSeat(council.seats().get(seat), members.get(seat), calendar.today()));
    }

    private void allChoose(int option) {
        IntStream.range(0, members.size()).forEach(it -> choose(200, it, option));
    }

    private void choose(int status, int member, int option) {
        client.refused(
                status,
                members.get(member),
                put("/api/rounds/" + fixture.last(item).id() + "/ballot"),
                "{\"data\":{\"option\":\"%d\"}}".formatted(option));
    }

    private UUID chairNextMonth() {
        clock.advance(Duration.ofDays(30));
        return bodies.seats(council.body()).stream()
                .filter(it -> it.position() == Position.CHAIR)
                .findFirst()
                .orElseThrow()
                .holder();
    }
}
