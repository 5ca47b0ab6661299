package org.hito.council.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import com.jayway.jsonpath.JsonPath;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.hito.audit.RecordCheck;
import org.hito.council.body.Bodies;
import org.hito.council.body.FirmPost;
import org.hito.council.body.SeatAdvisers;
import org.hito.council.minutes.MinutesList;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.ActorKind;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sessions of an advisory council, from convening to the recommendations in the minutes. */
@HitoTest
class AdvisorySessionTest {

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    SeatAdvisers seatAdvisers;

    @Autowired
    Initiatives initiatives;

    @Autowired
    Bodies bodies;

    @Autowired
    CouncilCommands councils;

    @Autowired
    MinutesList minutesList;

    @Autowired
    SessionClient client;

    @Autowired
    RecordCheck records;

    @Autowired
    MovableClock clock;

    @Autowired
    JsonMapper json;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private SubmittedMilestone promoters;
    private UUID director;
    private UUID council;
    private List<UUID> advisers;

    /** Like every council that a team founds, this one has no chair. The team is only its director. */
    @BeforeEach
    void foundCouncil() {
        promoters = fixture.council(3);
        director = promoters.director();
        List<SeatAdvisers.Adviser> seats = new ArrayList<>();
        for (String firm : List.of("Motores del Sur", "Cables Andinos", "Tableros Unidos")) {
            community.addParticipant(promoters.initiative(), firm, ActorKind.FIRM);
            seats.add(new SeatAdvisers.Adviser(firm, community.person("adviser", null), FirmPost.MANAGER));
        }
        advisers = seats.stream().map(SeatAdvisers.Adviser::person).toList();
        council = community.as(
                director,
                () -> community.inTransaction(() -> {
                    seatAdvisers.execute(promoters.initiative(), "Consejo Asesor " + UUID.randomUUID(), seats);
                    return initiatives.get(promoters.initiative()).advisoryBody();
                }));
    }

    @AfterEach
    void releaseClock() {
        clock.release();
    }

    @Test
    void onlyTheTeamConvenesAndOnlyTeamAndAdvisersSeeTheSession() {
        UUID secretary = fixture.secretary(promoters);
        UUID otherSecretary = fixture.secretary(fixture.council(3));
        String request = data(client.filled(director, council));
        for (UUID other : List.of(advisers.get(0), promoters.chair(), otherSecretary, promoters.admin())) {
            client.refused(403, other, post("/api/sessions"), request);
        }

        String session = client.convened(secretary, council);

        assertThat(read(director, session).path("may").toString()).contains("attendance", "move", "cancel");
        assertThat(read(advisers.get(0), session).path("may").toString())
                .contains("apologies")
                .doesNotContain("cancel");
        for (String path : List.of("/", "/councils", "/bodies/" + council)) {
            assertThat(page(advisers.get(0), path)).as(path).contains("/sessions/" + client.id(session));
        }
        assertThat(page(advisers.get(0), "/sessions/" + client.id(session) + "/calendar.ics"))
                .contains("BEGIN:VEVENT");
        client.refused(404, promoters.chair(), get(session), null);
        client.refused(404, otherSecretary, get(session), null);
    }

    @Test
    void thePageConvenesASessionWhoseAgendaItemsHaveOnlyTitles() {
        ObjectNode form = client.filled(director, council);
        var request = post("/bodies/" + council + "/sessions/new").param("others[0].title", "Feria");
        List.of("body", "date", "time", "minutes", "mode", "place", "secretary", "notice")
                .forEach(field -> request.param(field, form.path(field).asString()));

        Answer.of(mvc, 302, request.with(as.visitor(director)));

        assertThat(read(director, "/api/sessions?body=" + council)
                        .at("/items/0/agenda/0/title")
                        .asString())
                .isEqualTo("Feria");
    }

    @Test
    void directorAndAdvisersCannotSeePromoterCouncilSessions() {
        String session = client.convened(fixture.secretary(promoters), promoters.body());

        client.refused(404, director, get(session), null);
        client.refused(404, advisers.get(0), get(session), null);
    }

    @Test
    void nothingOnTheAgendaIsVotedOn() {
        ObjectNode form = client.filled(director, council);
        form.putArray("items").add(promoters.item().toString());
        client.refused(422, director, post("/api/sessions"), data(form));
        String session = client.convened(director, council);
        client.refused(409, director, post(session + "/items"), "{\"item\":\"" + promoters.item() + "\"}");
        client.ok(director, post(session + "/items"), "{\"title\":\"Feria\",\"text\":\"Aprobar\",\"heard\":false}");
        Answer.of(mvc, 403, get("/bodies/" + council + "/choices/new").with(as.visitor(director)));
        assertThat(read(director, session).path("agenda"))
                .hasSize(5)
                .allMatch(point -> point.path("heard").asBoolean());

        String minutes = hold(session);

        assertThat(read(director, "/api/rounds?body=" + council).path("items")).isEmpty();
        assertThat(page(director, "/bodies/" + council + "/sessions/new"))
                .contains("Feria")
                .doesNotContain(minutes, "Votación secreta");
        assertThat(fixture.last(promoters).open()).isTrue();
    }

    @Test
    void aSubstituteIsRejectedAtEveryEntryPoint() {
        UUID seat = bodies.seats(council).get(0).id();
        String session = client.convened(director, council);
        clock.moveTo(client.planned(session, director));
        String attendance = client.attendance(3, "0").replace("IN_PERSON", "SUBSTITUTE");
        String task = JsonPath.<List<String>>read(
                        client.text(director, get("/api/tasks")), "$.items[?(@.definition == 'record-attendance')].id")
                .get(0);

        client.refused(
                409,
                advisers.get(0),
                put("/api/bodies/" + council + "/seats/" + seat + "/substitute"),
                "{\"person\":\"" + promoters.chair() + "\"}");
        client.refused(422, director, post(session + "/attendance"), attendance);
        client.refused(422, director, post("/api/tasks/" + task + "/complete"), attendance);
        Answer.of(
                mvc,
                302,
                post("/sessions/" + client.id(session) + "/attendance")
                        .param("seat-" + seat, "SUBSTITUTE")
                        .with(as.visitor(director)));

        assertThat(read(director, session).path("status").asString()).isEqualTo("CONVENED");
    }

    @Test
    void recommendationsAndCommitmentsReachTheTeam() {
        UUID secretary = fixture.secretary(promoters);
        String minutes = "/api/minutes/" + hold(client.convened(director, council));
        ObjectNode first = json.createObjectNode()
                .put("title", "Plan")
                .put("recommendations", " Formar <b>técnicos</b>\r\n\r\nVisitar plantas ");
        first.putArray("tasks")
                .addObject()
                .put("text", "Cotizar el curso")
                .put("person", "director-" + director)
                .put("until", "2090-01-31");
        client.ok(secretary, post(minutes + "/points/1"), data(first));
        client.ok(
                secretary,
                post(minutes + "/points/2"),
                "{\"data\":{\"title\":\"Metas\",\"recommendations\":\"Medir más\"}}");
        client.ok(secretary, post(minutes + "/points/3"), "{\"data\":{\"title\":\"Sin conclusiones\"}}");
        client.ok(advisers.get(1), post(minutes + "/approve"), null);

        String list = "/api/bodies/" + council + "/recommendations?limit=1";
        JsonNode firstPage = read(director, list);
        assertThat(firstPage.at("/items/0/recommendations"))
                .extracting(JsonNode::asString)
                .containsExactly("Formar <b>técnicos</b>", "Visitar plantas");
        JsonNode lastPage =
                read(director, list + "&after=" + firstPage.path("next").asString());
        assertThat(lastPage.at("/items/0/title").asString()).isEqualTo("Metas");
        assertThat(lastPage.hasNonNull("next")).isFalse();
        assertThat(page(director, "/bodies/" + council)).contains("Formar &lt;b&gt;técnicos");
        assertThat(client.text(advisers.get(0), get(minutes))).contains("Visitar plantas", "Cotizar el curso");
        assertThat(client.tasks(director)).contains("report-agreed-task");
        assertThat(read(promoters.chair(), list).path("items")).isEmpty();
        client.refused(404, promoters.chair(), get(minutes), null);
        assertThat(records.compare())
                .filteredOn(it -> it.stream().equals("body:" + council))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSessionThatNobodyAttendedCanBeClosed(boolean allHaveLeft) {
        String session = client.convened(director, council);
        clock.moveTo(client.planned(session, director));
        client.ok(director, post(session + "/attendance"), client.attendance(3));
        if (allHaveLeft) {
            vacateAllSeats();
        }

        client.ok(director, post(session + "/close"), null);

        String minutes =
                read(director, "/api/minutes?body=" + council).at("/items/0/id").asString();
        UUID signer = minutesList.find(UUID.fromString(minutes)).orElseThrow().chair();
        assertThat(signer).isIn(allHaveLeft ? advisers : advisers.subList(0, 1));
        assertThat(advisers).filteredOn(it -> mayApprove(it, minutes)).containsExactly(signer);
    }

    @Test
    void aSessionCannotBeginWithoutMembers() {
        String session = client.convened(director, council);
        clock.moveTo(client.planned(session, director));
        vacateAllSeats();

        client.refused(409, director, post(session + "/attendance"), "{\"data\":{\"seats\":[]}}");

        assertThat(read(director, session).path("may").toString())
                .contains("cancel")
                .doesNotContain("attendance");
        assertThat(page(director, session.substring("/api".length())))
                .contains("el consejo no tiene miembros")
                .doesNotContain("Comenzar la sesión", "para que registren la asistencia");
    }

    private void vacateAllSeats() {
        fixture.run(promoters.admin(), () -> bodies.seats(council).forEach(it -> councils.vacate(it.id())));
    }

    /** Only the second adviser attends, and only the first point is reached. Returns the id of the minutes. */
    private String hold(String session) {
        clock.moveTo(client.planned(session, director));
        client.ok(director, post(session + "/attendance"), client.attendance(3, "1"));
        client.ok(director, post(session + "/items/1/open"), null);
        client.ok(director, post(session + "/close"), null);
        return read(director, "/api/minutes?body=" + council).at("/items/0/id").asString();
    }

    private String data(ObjectNode answers) {
        return json.createObjectNode().set("data", answers).toString();
    }

    private boolean mayApprove(UUID person, String minutes) {
        MvcTestResult result = MockMvcTester.create(mvc)
                .perform(get("/api/minutes/" + minutes).with(As.withToken(client.token(person))));
        return json.readTree(result.getResponse().getContentAsByteArray())
                .path("may")
                .toString()
                .contains("approve");
    }

    private JsonNode read(UUID reader, String path) {
        return json.readTree(client.text(reader, get(path)));
    }

    private String page(UUID reader, String path) {
        return Answer.of(mvc, 200, get(path).with(as.visitor(reader)));
    }
}
