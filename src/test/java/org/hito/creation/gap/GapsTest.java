package org.hito.creation.gap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.hito.creation.gap.PhaseClient.JUSTIFICATION;
import static org.hito.creation.gap.PhaseClient.SUBMISSION;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.platform.MovableClock;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** The justification follows the gaps until the milestone is submitted. */
@HitoTest
class GapsTest {

    private static final String MARKETS = "La dinámica de los mercados internacionales es baja.";
    private static final String DIRECTION = "La dirección no tiene un nombramiento vigente, con perfil y periodo.";
    private static final String SUMMARY = "Lo que la directora ya había escrito para el consejo";

    @Autowired
    CreationFixture creation;

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    MovableClock clock;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RecordCheck records;

    private Stage stage;
    private PhaseClient client;

    @BeforeEach
    void phaseOneHasNoGaps() {
        stage = creation.registered();
        client = clientIn(Phase.MOBILISATION);
        creation.workUntil(stage, GapRules.ACTORS);
        creation.work(stage, GapRules::everyKind);
        creation.workUntil(stage, SUBMISSION);
    }

    @Test
    void closingTheLastGapSkipsTheJustificationAndKeepsTheSubmissionsDraft() {
        client.draft(SUBMISSION, it -> it.put("summary", SUMMARY));

        rate("LOW", "HIGH");
        assertThat(client.openSteps()).containsExactly(JUSTIFICATION);
        rate("HIGH", "HIGH");

        assertThat(client.openSteps()).containsExactly(SUBMISSION);
        assertThat(client.form(SUBMISSION).at("/data/summary").asString()).isEqualTo(SUMMARY);
        assertThat(submit().path("waivers")).isEmpty();
        assertThat(records.on("/initiatives/" + stage.initiative() + "/dossier"))
                .isEmpty();
    }

    @Test
    void aSubmissionThatANewGapCancelledDoesNotClaimToBeCompleted() throws Exception {
        String oldPage = client.task(SUBMISSION);
        rate("HIGH", "LOW");

        assertThat(press(oldPage, "summary", SUMMARY).getContentAsString())
                .contains("El hito no se presentó", "Volver a la fase", SUMMARY)
                .doesNotContain("Tarea completada");
    }

    @Test
    void theCouncilReadsAGapInTheHistoryOnlyOnceItIsSubmitted() {
        rate("HIGH", "LOW");
        String history = "/api/initiatives/" + stage.initiative() + "/history?limit=200";
        UUID chair = creation.chair(stage);
        assertThat(client.api().get(chair, history).toString()).doesNotContain("reason.environment", "hay faltantes");

        justify("Ir a ferias");
        submit();

        assertThat(client.api().get(chair, history).toString()).contains("reason.environment", "hay faltantes");
    }

    @Test
    void aGapKeepsItsMeasureAfterAReturn() {
        rate("LOW", "LOW");
        justify("Visitar empresas", "Ir a ferias");
        submit();
        creation.council(stage, Vote.RETURN);

        creation.workUntil(stage, JUSTIFICATION);

        assertThat(openMeasures()).containsEntry(MARKETS, "Ir a ferias");
    }

    @Test
    void aJustificationOfClosedGapsIsLeftOutOfTheDossier() {
        rate("LOW", "HIGH");
        justify("Visitar empresas");

        rate("HIGH", "HIGH");

        assertThat(PhaseClient.answers(submit())).containsKey(SUBMISSION).doesNotContainKey(JUSTIFICATION);
    }

    @Test
    void aDraftedMeasureStaysWithItsGapAndAnOldPageCannotMoveIt() throws Exception {
        rate("LOW", "LOW");
        client.draft(JUSTIFICATION, it -> it.at("/gaps/1").asObject().put("measure", "Ir a ferias"));
        String oldPage = client.task(JUSTIFICATION);

        rate("HIGH", "LOW");
        MockHttpServletResponse late = press(oldPage, "gaps[1].measure", "Ir a más ferias");

        assertThat(late.getStatus()).isEqualTo(409);
        assertThat(late.getContentAsString()).contains("Ir a más ferias");
        assertThat(openMeasures()).containsExactly(entry(MARKETS, "Ir a ferias"));
    }

    @Test
    void aJustificationThatAnEarlierReleaseStoredKeepsTheRightMeasure() {
        rate("LOW", "LOW");
        justify("Visitar empresas", "Ir a ferias");
        jdbc.sql("DELETE FROM creation_justification WHERE initiative = ?")
                .param(stage.initiative())
                .update();

        rate("HIGH", "LOW");

        assertThat(PhaseClient.measures(PhaseClient.answers(submit()).get(JUSTIFICATION)))
                .containsExactly(entry(MARKETS, "Ir a ferias"));
    }

    @Test
    void thePageReturnsToTheJustificationForAGapThatAppearedByItself() throws Exception {
        letTheAppointmentExpireAtTheLastSubmission();

        MockHttpServletResponse response = press(client.task(SUBMISSION), "summary", SUMMARY);

        assertThat(response.getRedirectedUrl()).isEqualTo(client.task(JUSTIFICATION));
        assertThat(openMeasures()).containsEntry(DIRECTION, "");
        client.complete(JUSTIFICATION, it -> it.at("/gaps/1").asObject().put("measure", "Renovarlo"));
        assertThat(client.form(SUBMISSION).at("/data/summary").asString()).isEqualTo(SUMMARY);
    }

    @Test
    void theApiReturnsToTheJustificationToo() throws Exception {
        letTheAppointmentExpireAtTheLastSubmission();

        MockHttpServletResponse response = mvc.perform(post("/api" + client.task(SUBMISSION) + "/complete")
                        .with(as.person(stage.director()))
                        .contentType("application/json")
                        .content("{\"data\":" + client.fill(client.form(SUBMISSION)) + "}"))
                .andReturn()
                .getResponse();

        assertThat(response.getStatus()).isEqualTo(409);
        assertThat(response.getContentAsString()).contains("urn:hito:problem:task-replaced");
        assertThat(openMeasures()).containsEntry(DIRECTION, "");
        client.complete(JUSTIFICATION, it -> it.at("/gaps/1").asObject().put("measure", "Renovarlo"));
        assertThat(PhaseClient.unjustified(submit())).isEmpty();
    }

    /** Earlier releases accepted it, and so does a model without a way back to the justification. */
    @Test
    void theCouncilSeesAGapThatWasSubmittedWithoutAMeasure() {
        letTheAppointmentExpireAtTheLastSubmission();

        assertThat(PhaseClient.unjustified(submit())).containsExactly(DIRECTION);
        UUID chair = creation.chair(stage);
        assertThat(client.api().page(chair, "/initiatives/" + stage.initiative() + "/dossier?phase=IMPLEMENTATION"))
                .contains("Sin justificar: " + DIRECTION);
        assertThat(client.api()
                        .page(chair, "/rounds/" + creation.openRound(stage).id()))
                .contains("Sin justificar: " + DIRECTION);
    }

    @Test
    void nobodyHasToJustifyAGapThatClosedByItself() throws Exception {
        reachTheLastJustification();
        creation.workOn(stage, "appoint-director");
        String page = client.task(JUSTIFICATION);
        assertThat(client.api().page(stage.director(), page)).contains("Lo que falta cambió");

        MockHttpServletResponse response = press(page, "gaps[0].measure", "Invitar asesores");

        assertThat(response.getRedirectedUrl()).isEqualTo(client.task(JUSTIFICATION));
        assertThat(openMeasures())
                .containsEntry("El Consejo Asesor todavía no se ha conformado.", "Invitar asesores")
                .doesNotContainKey(DIRECTION);
    }

    private void letTheAppointmentExpireAtTheLastSubmission() {
        reachTheLastJustification("appoint-director");
        creation.workOn(stage, JUSTIFICATION);
        jdbc.sql("UPDATE operation_appointment SET since = since - 400, until = since - 2 WHERE initiative = ?")
                .param(stage.initiative())
                .update();
    }

    private void reachTheLastJustification(String... foundings) {
        for (int milestone = 1; milestone <= 3; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        Stream.concat(
                        Stream.of(foundings),
                        Stream.of(
                                "record-launch",
                                "promote-initiative",
                                "prioritise-activities",
                                "schedule-activities",
                                "plan-communication",
                                "link-beneficiaries"))
                .forEach(it -> creation.workOn(stage, it));
        client = clientIn(Phase.IMPLEMENTATION);
    }

    private MockHttpServletResponse press(String page, String field, String value) throws Exception {
        return mvc.perform(post(page)
                        .accept("text/html")
                        .param(field, value)
                        .param("_action", "complete")
                        .with(as.visitor(stage.director())))
                .andReturn()
                .getResponse();
    }

    private void rate(String firms, String markets) {
        client.correct(
                GapRules.ENVIRONMENT, it -> it.put("businessCapacity", firms).put("marketDynamics", markets));
    }

    private void justify(String... measures) {
        client.complete(JUSTIFICATION, data -> {
            ArrayNode rows = data.putArray("gaps");
            Stream.of(measures).forEach(it -> rows.addObject().put("measure", it));
        });
    }

    private Map<String, String> openMeasures() {
        return PhaseClient.measures(client.form(JUSTIFICATION).path("data"));
    }

    private JsonNode submit() {
        creation.workOn(stage, SUBMISSION);
        return client.submittedDossier(1);
    }

    private PhaseClient clientIn(Phase phase) {
        return new PhaseClient(
                new Api(mvc, as), stage.director(), stage.initiative(), phase, creation.upload(stage), clock);
    }
}
