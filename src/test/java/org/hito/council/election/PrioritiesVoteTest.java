package org.hito.council.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.item.MatterType;
import org.hito.council.item.Question;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.matter.PutToVote;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Rules;
import org.hito.council.session.SessionClient;
import org.hito.journey.SchemaFiller;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests votes on priorities among the projects of two teams, through the REST API and the pages. */
@HitoTest
class PrioritiesVoteTest {

    private static final long MILLION = 1_000_000;

    @Autowired
    CouncilFixture fixture;

    @Autowired
    SessionClient client;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck recordCheck;

    @Autowired
    JsonMapper json;

    @Autowired
    TransactionTemplate transactions;

    private SubmittedMilestone council;
    private SubmittedMilestone other;
    private UUID secretary;
    private String plant;
    private String lab;
    private String fair;

    /** The options are numbered by what they lack: the plant, the lab, the fair. */
    private void seat(CouncilRule rule) {
        council = fixture.council(3, rule, List.of());
        other = fixture.submitForAnotherInitiative(new SubmittedMilestone(
                council.item(),
                council.body(),
                council.initiative(),
                fixture.person("director", "DIRECTOR"),
                council.admin(),
                council.members(),
                council.seats()));
        secretary = fixture.secretary(council);
        plant = shared(council, "Planta de agua", 300);
        lab = shared(council, "Laboratorio", 250);
        fair = shared(other, "Feria andina", 90);
    }

    @Test
    void aWrittenVoteSharesTheSumAndTellsEachTeamOnlyItsOwnResult() {
        seat(Rules.choicesInWriting());
        UUID item = ask("NOBODY", "WRITING", "OPEN");
        assertThat(page(council.chair(), "/rounds/" + fixture.last(item).id()))
                .contains("Feria andina (le faltan 90.000.000 COP)", "Se reparten 400.000.000 COP");
        assertThat(page(other.director(), "/projects/" + fair)).doesNotContain("Prioridad del consejo");

        vote(item, "1,2,3", "1,2", "2");

        JsonNode choice = round(item).path("choice");
        assertThat(standings(item)).containsExactly("DOES_NOT_FIT", "CHOSEN", "CHOSEN");
        assertThat(choice.findValuesAsString("place")).containsExactly("2", "1", "3");
        assertThat(List.of(choice.path("used").asLong(), choice.path("left").asLong()))
                .containsExactly(340 * MILLION, 60 * MILLION);
        assertThat(page(council.chair(), "/rounds/" + fixture.last(item).id()))
                .contains("Puesto 2: Planta de agua (300.000.000 COP), no cabe", "quedan 60.000.000 COP");
        assertThat(page(other.director(), "/projects/" + fair))
                .contains("Puesto 3: priorizado")
                .doesNotContain("Laboratorio", "Planta de agua", "Ver la votación");
        assertThat(page(other.director(), "/inbox"))
                .contains("El consejo priorizó «Feria andina», en el puesto 3")
                .doesNotContain("Laboratorio", "Planta de agua");
        client.refused(
                404, other.director(), get("/api/rounds/" + fixture.last(item).id()), null);
        assertThat(read(other.director(), "/api/projects/" + fair)
                        .at("/budget/released")
                        .asLong())
                .isZero();
        assertThat(recordCheck.in(Set.of(AuditStream.body(council.body())), _ -> true))
                .isEmpty();
    }

    @Test
    void onlySharedProjectsThatTheUserReadsCanBeTicked() {
        seat(Rules.choicesInWriting());
        share(council, plant, false);
        String form = "/api/forms/ask-to-choose?about=" + council.body();

        assertThat(read(council.chair(), form).toString()).contains(lab, fair).doesNotContain(plant);
        assertThat(read(secretary, form).toString()).contains(lab).doesNotContain(fair, "Feria andina");
        for (List<String> ticked : List.of(List.of(plant, lab), List.of(lab), List.of(lab, lab))) {
            assertThat(client.refused(422, council.chair(), choices(), question(ticked, "NOBODY", "WRITING", "OPEN")))
                    .contains("\"projects");
        }
    }

    @Test
    void aSecretVoteLeavesOutAProjectThatIsNoLongerShared() {
        seat(Rules.secretBallot());
        UUID item = ask("NOBODY", "SESSION", "SECRET");
        open(item);
        vote(item, "1,2", "1,2,3");
        assertThat(round(item).at("/choice/options/0/place").isNumber()).isFalse();
        share(council, plant, false);

        mark(item, 2, "1");

        assertThat(standings(item)).containsExactly("WITHDRAWN", "CHOSEN", "CHOSEN");
        assertThat(page(council.director(), "/projects/" + plant)).contains("Retirado de la votación");
    }

    @Test
    void aTieByShowOfHandsIsInTheMinutesAndItsRunoffSharesTheRest() {
        seat(Rules.choicesInWriting());
        UUID item = ask("NOBODY", "SESSION", "OPEN");
        String session = open(item);
        client.ok(secretary, post(session + "/items/1/show-of-hands"), """
                {"data":{"hands":[{"chosen":["1","3"]},{"chosen":["2","3"]},{"chosen":["3"]}]}}""");
        client.ok(secretary, post(session + "/items/1/count"), null);
        client.ok(secretary, post(session + "/close"), "{}");

        assertThat(standings(item)).containsExactly("TIED", "TIED", "CHOSEN");
        String minutes = read(secretary, "/api/minutes?session=" + client.id(session))
                .at("/items/0/id")
                .asString();
        assertThat(read(secretary, "/api/minutes/" + minutes).toString())
                .contains("Puesto 1: Feria andina (90.000.000 COP), priorizado", "quedan 310.000.000 COP")
                .doesNotContain("voto de la presidencia");

        UUID runoff = client.filled(secretary, council.body())
                .path("items")
                .valueStream()
                .map(it -> UUID.fromString(it.asString()))
                .filter(it -> !it.equals(council.item()) && !it.equals(other.item()))
                .findFirst()
                .orElseThrow();
        open(runoff);
        vote(runoff, "1", "1", "2");

        assertThat(round(runoff).at("/choice/left").asLong()).isEqualTo(10 * MILLION);
        assertThat(page(council.director(), "/projects/" + plant))
                .contains("Puesto 1: priorizado")
                .doesNotContain("empatado");
        assertThat(page(other.director(), "/projects/" + fair)).contains("Puesto 1: priorizado");
    }

    @Test
    void aReopenedVoteReplacesTheResultAndItsNotice() {
        seat(Rules.choicesInWriting());
        UUID item = ask("CHAIR", "WRITING", "OPEN");
        vote(item, "1,3", "2,3", "3");
        assertThat(standings(item)).containsExactly("CHOSEN", "DOES_NOT_FIT", "CHOSEN");

        JsonNode again = json.readTree(client.refused(
                201,
                council.chair(),
                post("/api/rounds/" + fixture.last(item).id() + "/reopen"),
                "{\"grounds\":\"Cambió la convocatoria\"}"));
        vote(UUID.fromString(again.at("/item/id").asString()), "2", "2", "0");

        assertThat(page(other.director(), "/projects/" + fair))
                .contains("Sin votos: no priorizado")
                .doesNotContain("Puesto 1");
        assertThat(page(other.director(), "/inbox"))
                .contains("no recibió votos")
                .doesNotContain("El consejo priorizó");
    }

    @Test
    void aMemberCannotMarkAProjectFromWhichSheIsRecused(@Autowired PutToVote putToVote) {
        seat(Rules.choicesInWriting());
        UUID member = council.members().get(1);
        UUID gate = fixture.as(
                council.director(),
                () -> transactions.execute(_ -> putToVote.execute(new Question(
                        council.body(),
                        MatterType.PROJECT,
                        council.initiative(),
                        UUID.fromString(lab),
                        1,
                        "Laboratorio",
                        "Aprobar",
                        List.of(),
                        List.of(),
                        council.director()))));
        client.ok(
                member,
                post("/api/rounds/" + fixture.last(gate).id() + "/recusals"),
                "{\"grounds\":\"Mi entidad es socia\"}");
        UUID item = ask("NOBODY", "WRITING", "OPEN");

        assertThat(client.refused(409, member, ballot(item), marks("1,2"))).contains("Laboratorio");
        mark(item, 1, "1,3");
    }

    private String shared(SubmittedMilestone team, String name, long millions) {
        ObjectNode data = new SchemaFiller(() -> "", (field, initial, list, row) -> null, clock)
                .fill(read(team.director(), "/api/forms/propose-project?initiative=" + team.initiative()))
                .put("name", name)
                .put("screeningCost", 0)
                .put("formulationCost", 0)
                .put("executionEstimate", millions * MILLION);
        String id = json.readTree(client.refused(
                        201,
                        team.director(),
                        post("/api/initiatives/" + team.initiative() + "/projects"),
                        json.writeValueAsString(Map.of("data", data))))
                .path("id")
                .asString();
        share(team, id, true);
        return id;
    }

    private void share(SubmittedMilestone team, String project, boolean shared) {
        client.ok(team.director(), post("/api/projects/" + project + "/sharing"), "{\"shared\":" + shared + "}");
    }

    private MockHttpServletRequestBuilder choices() {
        return post("/api/bodies/" + council.body() + "/choices");
    }

    private String question(List<String> projects, String tie, String way, String ballot) {
        return """
                {"data":{"title":"Prioridades","text":"Repartir","about":"PROJECTS","projects":%s,"sum":400000000,
                  "tie":"%s","way":"%s","ballot":"%s"}}""".formatted(json.writeValueAsString(projects), tie, way, ballot);
    }

    private UUID ask(String tie, String way, String ballot) {
        String made =
                client.refused(201, council.chair(), choices(), question(List.of(fair, plant, lab), tie, way, ballot));
        return UUID.fromString(json.readTree(made).path("item").asString());
    }

    private String open(UUID item) {
        ObjectNode agenda = client.filled(secretary, council.body());
        agenda.putArray("items").add(item.toString());
        String session = client.convened(secretary, agenda);
        clock.moveTo(client.planned(session, secretary));
        client.ok(secretary, post(session + "/attendance"), client.attendance(3, "0", "1", "2"));
        client.ok(secretary, post(session + "/items/1/open"), null);
        return session;
    }

    private void vote(UUID item, String... ballots) {
        for (int member = 0; member < ballots.length; member++) {
            mark(item, member, ballots[member]);
        }
    }

    private void mark(UUID item, int member, String options) {
        client.ok(council.members().get(member), ballot(item), marks(options));
    }

    private MockHttpServletRequestBuilder ballot(UUID item) {
        return put("/api/rounds/" + fixture.last(item).id() + "/ballot");
    }

    private String marks(String options) {
        return json.writeValueAsString(Map.of("data", Map.of("chosen", options.split(","))));
    }

    private List<String> standings(UUID item) {
        return round(item).path("choice").findValuesAsString("standing");
    }

    private JsonNode round(UUID item) {
        return read(council.chair(), "/api/rounds/" + fixture.last(item).id());
    }

    private JsonNode read(UUID person, String path) {
        return json.readTree(client.ok(person, get(path), null));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).header("Accept-Language", "es").with(as.visitor(person)));
    }
}
