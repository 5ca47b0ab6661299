package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.hito.workflow.engine.ModelFailure;
import org.hito.workflow.engine.ModelIncidents;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class CancelProjectTest extends ProjectJourney {

    private static final String GROUNDS = "El aliado se retiró";

    @Autowired
    ModelIncidents incidents;

    @Test
    void aProjectThatIsCancelledBeforeItsGateRepeatsItsStage() {
        String id = propose(Map.of("screeningCost", of(1_000)));
        next(id, "decide-gate");
        incidents.reportTask(
                tasks("director", id).get(0).path("id").asString(), ModelFailure.notShown("screen-project"));
        String path = "/projects/" + id;
        cancel("professional", id).must(403);
        cancel("advisor9", id).must(404);
        assertThat(page("professional", path)).doesNotContain(path + "/cancel");
        assertThat(page("director", path)).contains(path + "/cancel");

        submitPage(302, path + "/cancel", "grounds", GROUNDS);

        assertThat(project(id).path("status").asString()).isEqualTo("KILLED");
        assertThat(page("director", path)).contains(GROUNDS);
        assertThat(tasks("director", id)).isEmpty();
        assertThat(incidents.open()).isEmpty();
        cancel("director", id).must(409);
        reopen("director", id).must(200);
        next(id, "screen-project");
        assertRecordsMatchAuditLog();
    }

    @Test
    void aProjectOnHoldIsCancelledWhileItsInitiativeIsOnHoldAndReopensAtItsGate() {
        String id = propose(Map.of());
        next(id, "decide-gate", Map.of("decision", of("HOLD")));
        command("hold");

        cancel("director", id).must(200);

        command("resume");
        reopen("director", id).must(200);
        next(id, "decide-gate");
        assertRecordsMatchAuditLog();
    }

    @Test
    void onlyAnOpenVotePreventsItAndACouncilThatApprovedIsToldWithoutTheReasons() {
        String id = propose(MACRO);
        List.of("decide-gate", "screen-project", "decide-gate", "formulate-project")
                .forEach(it -> next(id, it));
        cancel("director", id).must(409);
        assertThat(page("director", "/projects/" + id))
                .contains("El consejo está votando")
                .doesNotContain(id + "/cancel");
        String round = "/api/rounds/" + player.newestRound(initiative);
        client.post("chair", round + "/adjourn", Map.of("grounds", "Falta un estudio"))
                .must(200);

        client.post("director", "/api/projects/" + id + "/cancel", Map.of("grounds", "No habrá estudio"))
                .must(200);

        assertThat(client.get("chair", round).body().path("status").asString()).isEqualTo("WITHDRAWN");
        reopen("director", id).must(200);
        next(id, "formulate-project");
        vote(id, "APPROVE");

        cancel("director", id).must(200);

        assertThat(client.get("council1", "/api/notices").raw().body()).contains("que el consejo había aprobado");
        for (String read :
                List.of("/api/notices", round, "/api/projects/" + id, "/api/initiatives/" + initiative + "/history")) {
            assertThat(client.get("council1", read).must(200).raw().body())
                    .as(read)
                    .doesNotContain(GROUNDS);
        }
        reopen("director", id).must(200);
        assertThat(client.get("council1", "/api/notices").raw().body()).contains("Se reabrió el proyecto");
        assertRecordsMatchAuditLog();
    }

    @Test
    void aProjectWithADecisionIsCorrectedButNotAnnulled() {
        String id = propose(Map.of());
        next(id, "decide-gate");
        String record = "/api/records/project/" + id;

        client.post(
                        "professional",
                        record + "/correct",
                        Map.of("data", Map.of("summary", "Otra descripción"), "grounds", GROUNDS))
                .must(200);

        assertThat(project(id).path("summary").asString()).isEqualTo("Otra descripción");
        assertThat(client.post("director", record + "/annul", Map.of("grounds", GROUNDS))
                        .must(409)
                        .raw()
                        .body())
                .contains("Cancélelo");
        assertThat(page("director", "/projects/" + id))
                .contains("No se puede anular", "Cancélelo", id + "/correct")
                .doesNotContain(id + "/annul");
        cancel("director", id).must(200);
        assertThat(page("director", "/projects/" + id))
                .contains("El proyecto ya terminó")
                .doesNotContain("Cancélelo");
        assertRecordsMatchAuditLog();
    }

    @Test
    void aMemberWhoIsRecusedFromAResubmissionIsNotOfferedTheEarlierSheet() {
        String id = propose(MACRO);
        List.of("decide-gate", "screen-project", "decide-gate", "formulate-project")
                .forEach(it -> next(id, it));
        String earlier = "/rounds/" + player.newestRound(initiative);
        client.post("chair", "/api" + earlier + "/adjourn", Map.of("grounds", "Falta un estudio"))
                .must(200);
        cancel("director", id).must(200);
        reopen("director", id).must(200);
        next(id, "formulate-project");

        client.post(
                        "council1",
                        "/api/rounds/" + player.newestRound(initiative) + "/recusals",
                        Map.of("grounds", "Soy socio"))
                .must(200);

        assertThat(page("council1", earlier))
                .contains("impedimento en este asunto")
                .doesNotContain("/projects/" + id);
        assertThat(page("council2", earlier)).contains(id + "/sheets/");
    }

    private ApiClient.Answer cancel(String person, String project) {
        return client.post(person, "/api/projects/" + project + "/cancel", Map.of("grounds", GROUNDS));
    }

    private void command(String name) {
        client.post("director", "/api/initiatives/" + initiative + "/" + name, Map.of("grounds", "Cambio de gobierno"))
                .must(200);
    }
}
