package org.hito.creation.gap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.creation.gap.PhaseClient.JUSTIFICATION;
import static org.hito.creation.gap.PhaseClient.SUBMISSION;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.hito.testing.PdfText;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** A check says what it counted, and counts only those who take part. */
@HitoTest
class CheckFiguresTest {

    private static final String NO_FIRMS = "No hay empresas entre los participantes.";
    private static final String NO_ADVISERS = "0 de 9 asesores nombrados";

    @Autowired
    CreationFixture creation;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    private Stage stage;
    private PhaseClient client;
    private String home;

    @BeforeEach
    void register() {
        stage = creation.registered();
        home = "/initiatives/" + stage.initiative();
        client = clientIn(Phase.MOBILISATION);
        creation.workUntil(stage, GapRules.ACTORS);
    }

    @Test
    void aRefusedFirmDoesNotMeetTheKindsOfOrganisation() {
        client.api().setting(creation.person("admin", "ADMINISTRATOR"), "REGION", "Medellín");
        creation.work(stage, data -> {
            GapRules.everyKind(data);
            data.at("/actors/0").asObject().put("municipality", "Leticia");
        });
        creation.workUntil(stage, JUSTIFICATION);

        JsonNode register = client.get("/api" + home + "/actors");
        assertThat(register.findValuesAsString("standing")).contains("NOT_ADMITTED");
        assertThat(register.at("/kinds/missing/0").asString()).isEqualTo("FIRMS");
        JsonNode point = client.get(client.path() + "/phases/MOBILISATION").at("/checks/0");
        assertThat(point.path("text").asString()).isEqualTo(NO_FIRMS);
        assertThat(point.path("figures").toString()).contains("0 empresas", "1 institución académica");
        assertThat(client.form(JUSTIFICATION).at("/data/gaps/0/gap").asString()).contains(NO_FIRMS, "0 empresas");

        creation.completeAllSteps(stage);

        assertThat(client.submittedDossier(1).at("/checks/0/met").asBoolean()).isFalse();
        assertThat(votePage()).contains(NO_FIRMS, "0 empresas");
    }

    @Test
    void everyViewSaysThatNoAdviserIsNamed() throws Exception {
        reachTheThirdSubmission();
        assertThat(client.api().page(stage.director(), home + "/phases/STRUCTURING"))
                .contains(NO_ADVISERS);
        assertThat(client.get(client.path() + "/phases/STRUCTURING").path("checks"))
                .hasSize(8)
                .noneMatch(it -> it.path("figures").isEmpty());

        creation.completeAllSteps(stage);

        String submitted = "?phase=STRUCTURING&round=1";
        byte[] pdf = mvc.perform(get(home + "/dossier.pdf" + submitted).with(as.visitor(stage.director())))
                .andReturn()
                .getResponse()
                .getContentAsByteArray();
        assertThat(PdfText.withinPages(pdf).replaceAll("\\s+", " ")).contains(NO_ADVISERS);
        assertThat(client.api().page(creation.chair(stage), home + "/dossier" + submitted))
                .contains(NO_ADVISERS);
        assertThat(votePage()).contains(NO_ADVISERS);
        JsonNode dossier = client.submittedDossier(1);
        assertThat(dossier.at("/checks/0/figures")).hasSize(8);
        assertThat(dossier.findValue("advisorySeats")).hasSize(9).allMatch(JsonNode::isEmpty);
        assertThat(records.on(home + "/dossier")).isEmpty();
    }

    @Test
    void aPledgeThatIsWithdrawnAfterTheCheckDoesNotReachTheCouncil() {
        reachTheThirdSubmission();
        assertThat(client.liveDossier().path("checks").toString()).contains("50.000.000 COP en efectivo");

        String pledge = client.get("/api" + home + "/actors").findValues("contributions").stream()
                .flatMap(JsonNode::valueStream)
                .findFirst()
                .orElseThrow()
                .path("id")
                .asString();
        client.api()
                .call(
                        200,
                        stage.director(),
                        "POST /api/contributions/" + pledge + "/withdraw",
                        Map.of("grounds", "El fondo se retiró"));

        assertThat(PhaseClient.unjustified(client.liveDossier()))
                .contains("No hay una fuente de financiación definida.");
        client.send(409, "POST /api" + client.task(SUBMISSION) + "/complete", client.fill(client.form(SUBMISSION)));
        assertThat(client.openSteps()).containsExactly(JUSTIFICATION);
        creation.completeAllSteps(stage);
        assertThat(client.submittedDossier(1).path("checks").toString())
                .contains("0 aportes en efectivo")
                .doesNotContain("50.000.000");
    }

    @Test
    void aJustifiedGapIsSubmittedWithItsNewestFigures() {
        creation.work(stage, data -> {
            GapRules.everyKind(data);
            data.withArrayProperty("actors").remove(0);
        });
        creation.workUntil(stage, SUBMISSION);

        client.correct(GapRules.ACTORS, data -> GapRules.addActor(data, "ACADEMIA"));
        creation.workOn(stage, SUBMISSION);

        assertThat(PhaseClient.answers(client.submittedDossier(1))
                        .get(JUSTIFICATION)
                        .at("/gaps/0/gap")
                        .asString())
                .contains(NO_FIRMS, "2 instituciones académicas");
    }

    @Test
    void theNameOfAnEventDoesNotTellTheVerdict() {
        creation.workUntil(stage, JUSTIFICATION);

        List<JsonNode> checks = client.api()
                .get(creation.chair(stage), "/api" + home + "/history?limit=200")
                .path("items")
                .valueStream()
                .filter(it -> it.path("event").asString().contains("check"))
                .toList();

        // Her history ends at the first check.
        assertThat(checks).hasSize(1).allSatisfy(it -> {
            assertThat(it.path("event").asString()).isEqualTo("initiative.check-completed");
            assertThat(it.findValue("met")).isNull();
        });
        assertThat(client.api().get(creation.chair(stage), "/api/events").toString())
                .doesNotContain("check-", "\"met\"");
    }

    private void reachTheThirdSubmission() {
        creation.work(stage, GapRules::everyKind);
        for (int milestone = 1; milestone <= 2; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        creation.workUntil(stage, GapRules.RESOURCES);
        creation.workOn(stage, GapRules.RESOURCES, data -> {
            data.putArray("inKind");
            data.putArray("cash")
                    .addObject()
                    .put("contributor", "Fondo " + stage.initiative())
                    .put("source", "PRIVATE")
                    .put("status", "PROMISED")
                    .put("until", LocalDate.now(clock).plusYears(1).toString())
                    .put("amount", 50_000_000)
                    .put("currency", "COP")
                    .put("purpose", "Operación");
        });
        creation.workUntil(stage, SUBMISSION);
        client = clientIn(Phase.STRUCTURING);
    }

    private String votePage() {
        return client.api()
                .page(
                        creation.chair(stage),
                        "/rounds/" + creation.openRound(stage).id());
    }

    private PhaseClient clientIn(Phase phase) {
        return new PhaseClient(
                new Api(mvc, as), stage.director(), stage.initiative(), phase, creation.upload(stage), clock);
    }
}
