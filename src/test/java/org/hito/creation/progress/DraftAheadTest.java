package org.hito.creation.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.initiative.Phase.MOBILISATION;
import static org.hito.initiative.Phase.STRATEGY;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.testing.Answer;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;

/** A team reads all phases from the first day, and writes steps before they open. */
@HitoTest
class DraftAheadTest {

    private static final String LATER = "benchmark-experiences";

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    private Api api;
    private Stage stage;
    private StepsClient team;
    private UUID director;
    private UUID colleague;

    @BeforeEach
    void register() {
        api = new Api(mvc, as);
        stage = creation.registered();
        team = new StepsClient(api, stage);
        director = stage.director();
        colleague = creation.member(stage, "PROFESSIONAL");
    }

    @Test
    void everyStepAndItsQuestionsCanBeReadFromTheFirstDay() {
        assertThat(Stream.of(Phase.values()).map(team::count)).containsExactly("0/6", "0/8", "0/6", "0/5");
        assertThat(team.states(MOBILISATION)).startsWith("formulate-hypothesis OPEN", "assess-environment NOT_STARTED");
        assertThat(api.page(director, team.home()))
                .containsSubsequence(
                        "Fase I: 0 de 6 pasos", "Registrar los compromisos", "Qué necesita el hito 1", "health-title");
        for (Phase phase : EnumSet.range(STRATEGY, Phase.IMPLEMENTATION)) {
            String page = api.page(director, team.home() + "/phases/" + phase);
            for (JsonNode step : team.phase(phase).path("steps")) {
                String path = team.home() + "/steps/" + step.path("step").asString();
                assertThat(page).contains(path);
                assertThat(api.page(director, path))
                        .contains("step-questions", "presente el hito " + (phase.number() - 1));
            }
        }
    }

    @Test
    void aDraftChangesOnlyItsKeysHasNoEffectAndStartsItsTask() {
        List<String> events = creation.auditEvents(stage);
        team.draft(LATER, Map.of("adopt", "La marca", "studySummary", "Un error"));
        team.draft(204, colleague, LATER, Map.of("avoid", "El subsidio"));
        team.draft(LATER, Collections.singletonMap("studySummary", null));

        assertThat(creation.auditEvents(stage)).isEqualTo(events);
        assertThat(team.states(MOBILISATION)).contains(LATER + " DRAFTED");
        creation.workUntil(stage, LATER);
        assertThat(taskData().toString()).contains("La marca", "El subsidio").doesNotContain("Un error");

        team.draft(LATER, Map.of("adopt", "El sello"));
        assertThat(taskData().toString()).contains("El sello", "El subsidio");
        creation.work(stage);
        team.draft(409, director, LATER, Map.of("adopt", "Tarde"));
        assertThat(team.count(MOBILISATION)).isEqualTo("5/6");
        assertThat(api.page(director, team.home())).doesNotContain("Borrador de");
    }

    @Test
    void emptyingADraftRemovesIt() {
        team.draft(LATER, Map.of("adopt", "La marca"));
        team.draft(LATER, Map.of("adopt", ""));

        assertThat(team.states(MOBILISATION)).contains(LATER + " NOT_STARTED");
    }

    @Test
    void aRefusedChangeLeavesTheDraftAsItWas() {
        team.draft(LATER, Map.of("adopt", "La marca"));

        team.draft(422, director, LATER, Map.of("adopt", "Otra", "experiences", "no es una lista"));
        team.draft(422, director, LATER, Map.of("unknown", "x"));
        team.draft(403, creation.member(stage, "SECRETARY"), LATER, Map.of("adopt", "Otra"));
        team.draft(404, director, "no-such-step", Map.of());
        Stream.of("justify-gaps", "submit-milestone", "answer-remarks", "define-vision")
                .forEach(it -> team.draft(409, director, it, Map.of()));
        api.call(200, director, "POST /api" + team.home() + "/hold", Map.of("grounds", "Elecciones"));
        team.draft(409, director, LATER, Map.of("adopt", "Otra"));

        assertThat(team.data(LATER).path("adopt").asString()).isEqualTo("La marca");
        assertThat(api.page(director, team.home() + "/steps/" + LATER)).contains("La marca");
    }

    @Test
    void nobodyOutsideTheTeamReadsADraftOrItsFile() {
        String file = creation.upload(stage);
        team.draft(LATER, Map.of("adopt", "Reservado", "evidence", List.of(file)));
        UUID auditor = creation.person("auditor", "AUDITOR");

        for (UUID outsider : List.of(creation.chair(stage), creation.adviser(stage))) {
            api.call(404, outsider, "GET /api" + team.home() + "/phases/MOBILISATION", null);
            api.call(404, outsider, "GET " + team.path(LATER) + "/form", null);
            team.draft(404, outsider, LATER, Map.of());
            Answer.of(mvc, 404, get(team.home() + "/steps/" + LATER + "/draft").with(as.visitor(outsider)));
            Answer.of(mvc, 404, get("/documents/" + file).with(as.visitor(outsider)));
            assertThat(api.page(outsider, team.home()))
                    .contains("0 de 6 pasos")
                    .doesNotContain("Borrador", "Qué necesita", LATER, ">documentos<");
        }
        api.call(404, auditor, "GET " + team.path(LATER) + "/form", null);
        assertThat(api.page(auditor, team.home())).contains("En borrador");
        assertThat(api.page(auditor, team.home() + "/steps/" + LATER + "/draft"))
                .contains("Preguntas")
                .doesNotContain("Reservado");
    }

    @Test
    void theNextPhaseIsDraftedDuringTheVoteAndSurvivesAReturn() {
        creation.completeAllSteps(stage);
        assertThat(team.next(director)).isEqualTo(team.home() + "/phases/STRATEGY");
        team.draft("define-vision", Map.of("vision", "Exportar"));
        team.draft(409, director, "plan-actions", Map.of());

        creation.council(stage, Vote.RETURN);
        team.draft(409, director, "define-vision", Map.of("vision", "Otra"));
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);
        creation.workUntil(stage, "define-vision");

        assertThat(taskData().path("vision").asString()).isEqualTo("Exportar");
    }

    @Test
    void aRefusedValidationReopensItsLoopAndTheLaunchLeadsPhaseFour() {
        approvePhase();
        team.assign(
                204,
                director,
                "identify-markets",
                colleague,
                creation.initiative(stage).milestone(STRATEGY).planned());
        creation.workUntil(stage, "validate-activity");
        creation.work(stage, data -> data.put("activityValidated", "NO").put("whatToChange", "El foco"));

        assertThat(team.states(STRATEGY))
                .startsWith("describe-background DONE", "characterise-cluster OPEN", "identify-markets NOT_STARTED");
        assertThat(api.page(director, team.home())).contains("«Validar la actividad» devolvió la fase", "Por repetir");
        assertThat(api.page(director, team.next(director)))
                .contains("«Validar la actividad» devolvió la fase", "Por revisar: «El foco»");
        assertThat(team.next(colleague)).endsWith("/identify-markets/draft");
        team.draft("identify-markets", Map.of("studySummary", "Otro foco"));
        assertThat(team.data("identify-markets").path("markets")).isNotEmpty();

        approvePhase();
        approvePhase();
        assertThat(api.page(director, team.home())).contains("Fase IV: 0 de 5 pasos", "step-record-launch");
        team.draft("plan-communication", Map.of());
    }

    private void approvePhase() {
        creation.completeAllSteps(stage);
        creation.council(stage, Vote.APPROVE);
    }

    private JsonNode taskData() {
        return api.get(director, "/api/tasks/" + creation.open(stage).get(0).id() + "/form")
                .path("data");
    }
}
