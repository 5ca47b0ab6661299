package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.project.gate.ReassignGates;
import org.hito.project.proposal.ProposalForms;
import org.hito.project.register.Project;
import org.hito.project.register.Projects;
import org.hito.testing.TestClock;
import org.hito.workflow.task.page.NextStepFinder;
import org.hito.workflow.task.pending.PendingAction;
import org.hito.workflow.task.pending.PendingActionCollector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Tests the separation of duties in projects. If it is switched on, a person who proposed or formulated a project does
 * not take its gate decisions (whether it goes on to the next stage).
 */
class GateSeparationOfDutiesTest extends ProjectJourney {

    private static final String SETTINGS = "gates by two";

    @Autowired
    ConfigurableEnvironment environment;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    ReassignGates reassignGates;

    @Autowired
    PendingActionCollector pendingActionCollector;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    Projects projects;

    @Autowired
    ProposalForms proposalForms;

    @Autowired
    NextStepFinder nextStepFinder;

    @AfterEach
    void asBefore() {
        environment.getPropertySources().remove(SETTINGS);
        jdbc.update("DELETE FROM community_setting");
        reassignGates.execute();
    }

    @Test
    void withoutSeparationTheDirectorDecidesAndThePageFlagsTheirOwnProject() {
        String own = propose(Map.of());
        assertThat(project(own).path("may").valueStream())
                .map(JsonNode::asString)
                .containsExactly("decide-gate", "cancel", "repeat");
        next(own, "decide-gate");
        String other = player.propose("professional", initiative, Map.of());
        next(other, "decide-gate");

        assertThat(project(own).path("decisions").get(0).path("ownWork").asBoolean())
                .isTrue();
        assertThat(page("director", "/projects/" + own))
                .contains(as.view("director").displayName()
                        + " propuso el proyecto, y también decidió en este paso de etapa.");
        assertThat(page("director", "/projects/" + other)).doesNotContain("y también deci");
    }

    @Test
    void theChairDecidesOnWhatTheDirectorProposed() {
        set(Map.of());
        String project = propose(Map.of());

        assertThat(tasks("director", project)).isEmpty();
        assertThat(project(project).path("may").toString()).doesNotContain("decide-gate", "cancel");
        assertThat(project(project).path("decider").path("rule").asString()).isEqualTo("CHAIR");
        assertThat(page("director", "/projects/" + project))
                .contains("Decide la presidencia del consejo")
                .contains("A cargo de " + as.view("chair").displayName());
        JsonNode gate = tasks("chair", project).get(0);
        assertThat(gate.path("due").asString())
                .as("nothing waits without a day")
                .isNotEmpty();
        assertThat(page("chair", "/tasks/" + gate.path("id").asString())).contains("Decide la presidencia del consejo");
        assertThat(client.get("council1", "/api/projects/" + project).status()).isEqualTo(404);
        assertThat(page("chair", "/projects/" + project)).contains("/tasks/");
        player.complete("chair", initiative, tasks("chair", project).get(0), Map.of());

        JsonNode decision = project(project).path("decisions").get(0);
        assertThat(decision.path("rule").asString()).isEqualTo("CHAIR");
        assertThat(decision.path("by").asString()).isEqualTo(as.view("chair").displayName());
        assertThat(client.get("director", "/api/projects/" + project + "/history?limit=200")
                        .body()
                        .findValuesAsString("gateRule"))
                .containsExactly("CHAIR");
        assertThat(tasks("director", project)).hasSize(1);
        String name = project(project).path("name").asString();
        assertThat(currentUser.as(
                        ActingUser.person(as.view("chair").id()),
                        () -> nextStepFinder.after(gate.path("id").asString()).said()))
                .as("of which project, and who goes on with it")
                .contains(name, as.view("director").displayName());
        assertThat(page("director", "/")).contains("«" + name + "»: en el paso de etapa G0 se decidió «Aprobado»");
    }

    @Test
    void theChairStillSeesAndReopensAProjectThatHeCancelledAtItsFirstGate() {
        set(Map.of());
        String project = propose(Map.of());

        client.post("chair", "/api/projects/" + project + "/cancel", Map.of("grounds", "No hay aliados"))
                .must(200);

        reopen("director", project).must(403);
        reopen("chair", project).must(200);
        assertThat(tasks("chair", project)).hasSize(1);
    }

    @Test
    void theDirectorCancelsAndReopensUntilAGateIsPutToTheIndependentDecider() {
        String project = propose(Map.of());
        next(project, "decide-gate");
        set(Map.of());
        client.get("chair", "/api/projects/" + project).must(404);

        client.post("director", "/api/projects/" + project + "/cancel", Map.of("grounds", "No hay aliados"))
                .must(200);
        reopen("director", project).must(200);

        next(project, "screen-project");
        assertThat(tasks("chair", project)).hasSize(1);
        assertThat(tasks("director", project)).isEmpty();
    }

    @Test
    void proposerIsShownWhoDecidesTheGate() {
        Project project = projects.get(UUID.fromString(propose(Map.of())));
        assertThat(toldOf(project)).contains("usted decide ahora");

        set(Map.of());

        assertThat(toldOf(project)).contains(as.view("chair").displayName() + " decide ahora");
    }

    private String toldOf(Project project) {
        return currentUser.as(ActingUser.person(as.view("director").id()), () -> proposalForms.outcome(project));
    }

    @Test
    void theDirectorDecidesOnWhatOthersProposed() {
        set(Map.of("hito.projects.gate-decider", "council2"));
        String project = player.propose("professional", initiative, Map.of());

        next(project, "decide-gate");

        assertThat(project(project).path("decisions").get(0).path("rule").asString())
                .isEqualTo("DIRECTOR");
    }

    @Test
    void pendingGateMovesToTheConfiguredDeciderAndBack() {
        String project = propose(Map.of());
        String task =
                "/api/tasks/" + tasks("director", project).get(0).path("id").asString();

        set(Map.of("hito.projects.gate-decider", "council2"));
        ApiClient.Answer tooLate = client.post("director", task + "/complete", Map.of("data", decision("GO")));
        reassignGates.execute();

        assertThat(tooLate.status()).isEqualTo(403);
        assertThat(tooLate.body().path("detail").asString()).contains("la persona que nombró la comunidad");
        assertThat(client.get("director", task).status()).isEqualTo(404);
        assertThat(tasks("council2", project)).hasSize(1);
        assertThat(client.get("auditor", "/api/initiatives/" + initiative + "/readers")
                        .body()
                        .findParents("person"))
                .filteredOn(it -> it.path("person").asString().equals("council2"))
                .singleElement()
                .asString()
                .contains("Decide o decidió sobre el proyecto", "Tarea abierta: ");
        asBefore();
        assertThat(tasks("council2", project)).isEmpty();
        assertThat(tasks("director", project)).hasSize(1);
    }

    @Test
    void anotherMemberDecidesWhenChairAndDirectorBothWorkedOnTheProject() {
        player.group(initiative, "chair");
        set(Map.of());
        String project = player.propose("chair", initiative, Map.of());
        next(project, "decide-gate");
        next(project, "screen-project");
        next(project, "decide-gate");
        next(project, "formulate-project");
        while (tasks("council1", project).isEmpty()) {
            DemoUserDriver.EVERYBODY.forEach(
                    it -> tasks(it, project).forEach(task -> player.complete(it, initiative, task, Map.of())));
        }

        assertThat(project(project).path("decider").path("rule").asString()).isEqualTo("MEMBER");
        assertThat(tasks("chair", project)).isEmpty();
        assertThat(tasks("director", project)).isEmpty();
    }

    @Test
    void separationAlsoAppliesToTheActingDirector() {
        String project = propose(Map.of());
        client.post(
                        "director",
                        "/api/initiatives/" + initiative + "/direction",
                        Map.of(
                                "data",
                                Map.of(
                                        "kind", "STAND_IN",
                                        "person", "professional",
                                        "until", TestClock.today().plusDays(3).toString(),
                                        "grounds", "Una licencia de tres días")))
                .must(200);
        assertThat(tasks("professional", project)).hasSize(1);

        set(Map.of());
        reassignGates.execute();
        assertThat(tasks("professional", project)).isEmpty();
        assertThat(tasks("chair", project)).hasSize(1);

        asBefore();
        player.complete(
                "professional", initiative, tasks("professional", project).get(0), Map.of());
        assertThat(project(project).path("decisions").get(0).path("by").asString())
                .isEqualTo(as.view("professional").displayName() + ", por "
                        + as.view("director").displayName());
    }

    @Test
    void unknownDeciderIsReportedToTheAdministratorAndTheChairDecides() {
        set(Map.of("hito.projects.gate-decider", "nadie"));
        String project = propose(Map.of());

        assertThat(tasks("chair", project)).hasSize(1);
        List<PendingAction> told =
                currentUser.as(ActingUser.person(as.view("admin").id()), pendingActionCollector::mine);
        assertThat(told)
                .contains(new PendingAction("project.gate-decider.UNKNOWN", Map.of("person", "nadie"), "/community"));
    }

    @Test
    void administratorEnablesSeparationAndPendingGatesAreReassignedImmediately() {
        String project = propose(Map.of());
        String setting = "/api/community/GATES_BY_TWO";
        assertThat(client.put("director", setting, Map.of("value", "ON")).status())
                .isEqualTo(403);
        assertThat(client.put("admin", setting, Map.of("value", "quizás")).status())
                .isEqualTo(400);
        client.put("admin", setting, Map.of("value", "ON")).must(200);

        assertThat(tasks("director", project)).isEmpty();
        assertThat(tasks("chair", project)).hasSize(1);
        assertThat(page("admin", "/community"))
                .contains("Segregación de funciones: de «No» a «Sí»")
                .contains("Modificado por " + as.view("admin").displayName());
        client.put("admin", setting, Map.of("value", "OFF")).must(200);
        assertThat(tasks("director", project)).hasSize(1);
    }

    private static Map<String, Object> decision(String outcome) {
        return Map.of("decision", outcome, "grounds", "Hay razones de sobra para ello");
    }

    private void set(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("hito.projects.gates-by-two", "true");
        environment.getPropertySources().addFirst(new MapPropertySource(SETTINGS, settings));
    }
}
