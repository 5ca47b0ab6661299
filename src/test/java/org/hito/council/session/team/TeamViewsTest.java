package org.hito.council.session.team;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.rule.Vote;
import org.hito.council.session.SessionClient;
import org.hito.council.session.SessionMode;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.Community;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tests what a team reads of a session with its matter and of a decision that it was told of, and that nobody else does. */
@HitoTest
class TeamViewsTest {
    private static final String OTHER_MATTER = "Sede de la feria";

    @Autowired
    CouncilFixture fixture;

    @Autowired
    Community community;

    @Autowired
    SessionClient sessions;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    private Api api;
    private SubmittedMilestone council;
    private UUID director;
    private UUID secretary;
    private UUID otherInitiative;
    private UUID otherDirector;
    private UUID strategic;

    @BeforeEach
    void submit() {
        api = new Api(mvc, as);
        council = fixture.council(3);
        director = council.director();
        secretary = fixture.secretary(council);
        otherDirector = fixture.person("otra", "DIRECTOR");
        otherInitiative = fixture.submitForAnotherInitiative(new SubmittedMilestone(
                        council.item(),
                        council.body(),
                        council.initiative(),
                        otherDirector,
                        council.admin(),
                        council.members(),
                        council.seats()))
                .initiative();
        strategic = fixture.strategic(council, OTHER_MATTER);
    }

    @Test
    void aTeamSeesItsOwnItemWithItsTimeAndResult() {
        String session = convene(0, strategic, council.item());
        Instant planned = sessions.planned("/api" + session, secretary);
        int own = number(session, council.item());
        int other = number(session, strategic);
        api.call(
                200,
                secretary,
                "POST /api" + session + "/agenda",
                Map.of(
                        "points",
                        List.of(Map.of("number", other, "minutes", 20), Map.of("number", own, "minutes", 15))));

        JsonNode agenda = api.get(director, "/api" + session + "/my-items");
        assertThat(agenda.path("place").asString()).isEqualTo("Sala 3");
        assertThat(agenda.path("items").findValuesAsString("item"))
                .containsExactly(council.item().toString());
        assertThat(OffsetDateTime.parse(agenda.at("/items/0/from").asString()).toInstant())
                .isEqualTo(planned.plus(Duration.ofMinutes(20)));
        String round = "/rounds/" + fixture.last(council).id();
        String month = "/calendar?day=" + calendar.dayOf(planned);
        String decisions = "/initiatives/" + council.initiative() + "/council";
        for (String page : List.of(round, month, decisions, "/councils", "/cockpit/council")) {
            assertThat(api.page(director, page))
                    .as(page)
                    .contains("href=\"" + session + "\"")
                    .doesNotContain("meet.example", "clave 4711");
        }
        String home = "/initiatives/" + council.initiative();
        for (String page : List.of(home, home + "/history")) {
            assertThat(api.page(director, page)).as(page).doesNotContain("meet.example");
        }
        for (String page : List.of(month, "/councils", "/cockpit/council", "/bodies/" + council.body())) {
            assertThat(api.page(otherDirector, page)).as(page).doesNotContain(session, "meet.example");
        }

        clock.moveTo(planned);
        sessions.ok(
                secretary,
                MockMvcRequestBuilders.post("/api" + session + "/attendance"),
                sessions.attendance(3, "0", "1", "2"));
        api.call(200, secretary, "POST /api" + session + "/items/" + own + "/open", Map.of());
        fixture.vote(council, 0, Vote.APPROVE);
        assertThat(api.get(director, "/api" + session + "/my-items")
                        .at("/items/0")
                        .propertyNames())
                .containsExactlyInAnyOrder(
                        "item",
                        "title",
                        "initiative",
                        "initiativeName",
                        "from",
                        "minutes",
                        "status",
                        "outcome",
                        "round");
        fixture.vote(council, 1, Vote.APPROVE);
        if (fixture.last(council).open()) {
            fixture.vote(council, 2, Vote.APPROVE);
        }

        assertThat(api.get(director, "/api" + session + "/my-items")
                        .at("/items/0/outcome")
                        .asString())
                .isEqualTo("APPROVED");
        assertThat(api.page(director, session))
                .contains("M1 Actores movilizados", "Sala 3", "15 min", "Aprobado")
                .doesNotContain(OTHER_MATTER, "Entidad 1", "meet.example", "clave 4711", "/minutes/");
        for (String whole : List.of("", "/attendance")) {
            api.call(404, director, "GET /api" + session + whole, null);
        }
        for (String whole : List.of("/now", "/agenda", "/pack.pdf", "/calendar.ics")) {
            assertHidden(director, session + whole);
        }
        assertThat(api.get(director, "/api/sessions").path("items")).isEmpty();
    }

    @Test
    void nobodyElseSeesTheSession() {
        String session = convene(0, strategic, council.item());

        for (UUID outsider : outsiders()) {
            assertHidden(outsider, session);
            api.call(404, outsider, "GET /api" + session + "/my-items", null);
        }
    }

    @Test
    void aTeamWhoseItemWasRemovedLosesTheSessionAlsoForEarlierDates() {
        String session = convene(21, strategic, council.item());
        String before = "?at=" + calendar.today();
        clock.advance(Duration.ofDays(1));
        assertThat(api.page(director, session + before)).contains("M1 Actores movilizados");

        leaveOut(session);

        assertHidden(director, session);
        assertHidden(director, session + before);
        api.call(404, director, "GET /api" + session + "/my-items", null);
        assertThat(api.page(director, "/councils")).doesNotContain(session);
    }

    @Test
    void anItemThatIsLeftOutLateShowsThatWithoutTheReasons() {
        String session = convene(0, strategic, council.item());
        clock.moveTo(sessions.planned("/api" + session, secretary).minus(Duration.ofHours(1)));

        leaveOut(session);

        assertThat(api.page(director, session))
                .contains("Retirado de la sesión")
                .doesNotContain("Razón reservada");
    }

    @Test
    void thePlaceHasNoVideoCall() {
        assertThat(Stream.of("Sala 3", "meet.example.org/abc · Sala 3", "Sala 3 (https://a.example/1) y b.example/2")
                        .map(it -> TeamAgenda.publicPlace(SessionMode.MIXED, it)))
                .containsExactly("Sala 3", "Sala 3", "Sala 3");
        assertThat(TeamAgenda.publicPlace(SessionMode.REMOTE, "Zoom 123 456, clave 4711"))
                .isEmpty();
    }

    @Test
    void aTeamThatIsToldReadsOnlyTheTextAndOutcome() {
        String decision = decide(strategic);
        api.call(404, director, "GET /api" + decision + "/summary", null);

        share(200, council.chair(), decision, council.initiative());
        share(200, council.chair(), decision, council.initiative());

        JsonNode summary = api.get(director, "/api" + decision + "/summary");
        assertThat(summary.propertyNames())
                .containsExactlyInAnyOrder(
                        "id", "title", "body", "decidedAt", "text", "outcome", "chosen", "superseded");
        assertThat(api.get(director, "/api/notices").findValuesAsString("path"))
                .containsOnlyOnce(decision + "/summary");
        assertThat(api.page(director, decision + "/summary"))
                .contains("Se pide decidir sobre", "Aprobado")
                .doesNotContain("Entidad 1");
        String list = "/initiatives/" + council.initiative() + "/council";
        assertThat(api.page(director, list)).contains(decision + "/summary");
        assertThat(api.page(council.members().get(1), decision))
                .contains("Iniciativa de prueba")
                .doesNotContain(decision + "/teams", "Otra iniciativa de prueba");
        String round = decision.replace("decisions", "rounds");
        for (String whole : List.of(decision, decision + "/teams", round, round + "/papers")) {
            api.call(404, director, "GET /api" + whole, null);
        }
        for (UUID outsider : outsiders()) {
            assertHidden(outsider, decision + "/summary");
            api.call(404, outsider, "GET /api" + decision + "/summary", null);
        }
    }

    @Test
    void theChairCorrectsHerChoice() throws Exception {
        String decision = decide(strategic);
        share(200, council.chair(), decision, council.initiative());
        String before = "?at=" + calendar.today();
        clock.advance(Duration.ofDays(1));

        assertThat(postTeams(decision, version(decision), otherInitiative)).isEqualTo(302);

        assertHidden(director, decision + "/summary");
        assertHidden(director, decision + "/summary" + before);
        assertThat(api.get(director, "/api/notices").toString()).doesNotContain(decision);
        assertThat(api.get(otherDirector, "/api/notices").toString()).contains(decision);

        String stale = version(decision);
        share(200, council.chair(), decision, council.initiative(), otherInitiative);
        assertThat(postTeams(decision, stale)).isEqualTo(409);
        assertThat(postTeams(decision, version(decision))).isEqualTo(302);
        assertHidden(otherDirector, decision + "/summary");
        assertThat(differences()).isEmpty();
    }

    @Test
    void onlyTheChairSharesAndOnlyAStrategicDecisionWithTheCouncilsInitiatives() {
        share(404, council.chair(), "/decisions/" + fixture.last(strategic).id(), council.initiative());
        String decision = decide(strategic);

        share(403, council.members().get(1), decision, council.initiative());
        share(404, director, decision, council.initiative());
        share(422, council.chair(), decision, fixture.council(3).initiative());
        api.call(422, council.chair(), "POST /api" + decision + "/teams", Map.of());
        share(409, council.chair(), decide(council.item()), otherInitiative);
    }

    @Test
    void aSupersededDecisionSaysSoAndRevealsNothingOfItsSuccessor() {
        String decision = decide(strategic);
        share(200, council.chair(), decision, council.initiative());
        JsonNode again = api.call(
                201,
                council.chair(),
                "POST /api" + decision.replace("decisions", "rounds") + "/reopen",
                Map.of("grounds", "Razón reservada"));
        assertThat(api.page(director, decision + "/summary")).doesNotContain("reemplazó");

        String successor = decide(UUID.fromString(again.at("/item/id").asString()));

        assertThat(api.page(director, decision + "/summary"))
                .contains("Una decisión posterior reemplazó a esta")
                .doesNotContain(again.path("id").asString(), "Razón reservada");
        assertHidden(director, successor + "/summary");
        share(422, council.chair(), decision, council.initiative(), otherInitiative);
        share(200, council.chair(), decision);
    }

    @Test
    void aTeamThatIsAddedInTheDatabaseIsDetected() {
        String decision = decide(strategic);
        UUID round = fixture.last(strategic).id();
        jdbc.sql("INSERT INTO council_shared_decision (round, initiatives) VALUES (?, ARRAY[?::uuid])")
                .params(round, otherInitiative)
                .update();
        assertThat(differences()).isNotEmpty();

        share(200, council.chair(), decision, council.initiative());
        assertThat(differences()).isEmpty();

        jdbc.sql("UPDATE council_shared_decision SET initiatives = initiatives || ?::uuid WHERE round = ?")
                .params(otherInitiative, round)
                .update();
        assertThat(differences()).isNotEmpty();
        share(200, council.chair(), decision);
    }

    /** Another team, an adviser, a firm's user and an administrator. */
    private List<UUID> outsiders() {
        UUID adviser = community.advisers(council.initiative(), 1).members().getFirst();
        UUID ofFirm = fixture.person("empresa", null);
        jdbc.sql("UPDATE person SET organisation = (SELECT organisation FROM actor WHERE initiative = ?) WHERE id = ?")
                .params(council.initiative(), ofFirm)
                .update();
        return List.of(otherDirector, adviser, ofFirm, council.admin());
    }

    /** Returns the session's page. */
    private String convene(int daysLater, UUID... items) {
        ObjectNode form = sessions.filled(secretary, council.body());
        form.put("place", "Sala 3, https://meet.example.org/abc clave 4711");
        form.put(
                "date",
                LocalDate.parse(form.path("date").asString())
                        .plusDays(daysLater)
                        .toString());
        form.putArray("items");
        Stream.of(items).forEach(it -> form.withArray("items").add(it.toString()));
        return sessions.convened(secretary, form).substring("/api".length());
    }

    private int number(String session, UUID item) {
        return api.get(secretary, "/api" + session)
                .path("agenda")
                .valueStream()
                .filter(it -> it.path("item").asString().equals(item.toString()))
                .findFirst()
                .orElseThrow()
                .path("number")
                .asInt();
    }

    private void leaveOut(String session) {
        api.call(
                200,
                secretary,
                "POST /api" + session + "/items/" + number(session, council.item()) + "/leave-out",
                Map.of("grounds", "Razón reservada"));
    }

    /** Returns the decision's page. */
    private String decide(UUID item) {
        UUID round = fixture.last(item).id();
        council.members().subList(0, 2).forEach(it -> fixture.run(it, () -> fixture.cast(round, Vote.APPROVE)));
        return "/decisions/" + round;
    }

    private void share(int status, UUID by, String decision, UUID... initiatives) {
        api.call(status, by, "POST /api" + decision + "/teams", Map.of("initiatives", initiatives));
    }

    private String version(String decision) {
        return api.page(council.chair(), decision)
                .split("name=\"_version\" value=\"")[1]
                .split("\"")[0];
    }

    private int postTeams(String decision, String version, UUID... initiatives) throws Exception {
        var request = MockMvcRequestBuilders.post(decision + "/teams").param("_version", version);
        Stream.of(initiatives).forEach(it -> request.param("initiatives", it.toString()));
        return mvc.perform(request.with(as.visitor(council.chair())))
                .andReturn()
                .getResponse()
                .getStatus();
    }

    private void assertHidden(UUID person, String page) {
        Answer.of(mvc, 404, MockMvcRequestBuilders.get(page).with(as.visitor(person)));
    }

    private List<Difference> differences() {
        return records.compare().stream()
                .filter(it -> it.stream().equals("body:" + council.body()))
                .toList();
    }
}
