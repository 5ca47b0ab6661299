package org.hito.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.form.FormInvalid;
import org.hito.identity.People;
import org.hito.initiative.Phase;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.history.HistoryCheck;
import org.hito.workflow.logic.ChangedPhase;
import org.hito.workflow.task.routing.TaskProjection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Checks that a failed process task blocks nothing else, and that an administrator can retry, reassign or skip it. */
@AtDepth(Depth.CI)
class StepIncidentsIT extends ReleaseTestBase {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String FIRST = "UserTask_FormulateHypothesis";
    private static final String DIRECTOR = "camunda:candidateGroups=\"director\"";
    private static final String GROUNDS = "Lo pidió la Cámara";
    private static final Map<String, String> WITH_GROUNDS = Map.of("grounds", GROUNDS);

    @Autowired
    People people;

    @Autowired
    TaskProjection projection;

    @Autowired
    RecordCheck records;

    @Autowired
    HistoryCheck history;

    @Autowired
    JdbcClient jdbc;

    private UUID admin;
    private UUID auditor;

    @BeforeEach
    void addPeople() {
        admin = creation.person("admin", "ADMINISTRATOR");
        auditor = creation.person("auditor", "AUDITOR");
    }

    @Test
    void aTaskWithoutItsFormIsAnIncidentAndTheCouncilSeesItsSkip() {
        Map<String, String> files = withReview();
        files.remove("forms/creation/review.form");
        activateUnchecked(files);
        Stage stage = creation.registered();
        creation.work(stage);
        String task = "/tasks/" + creation.open(stage).get(0).id();

        assertThat(page(stage.director(), "/inbox")).contains(task);
        page(stage.director(), "/initiatives/" + stage.initiative());
        assertThat(page(stage.director(), task)).contains("no se puede abrir");
        Answer.of(mvc, 409, get("/api" + task + "/form").with(as.person(stage.director())));
        assertThat(incident(stage).path("reason").asString()).contains("«review»");
        assertThat(may(stage)).containsExactly("retry", "reassign", "skip");
        String incident = path(stage);
        assertThat(page(admin, "/incidents")).contains(incident + "/skip", incident + "/reassign");

        assertThat(call(409, incident + "/retry", WITH_GROUNDS)).contains("sigue faltando");
        call(422, incident + "/skip", Map.of());
        Answer.of(mvc, 403, post("/api" + incident + "/skip").with(as.person(auditor)), "{}");
        Answer.of(mvc, 302, post(incident + "/skip").param("grounds", GROUNDS).with(as.visitor(admin)));

        assertThat(incident(stage).isMissingNode()).isTrue();
        call(404, incident + "/skip", WITH_GROUNDS);
        assertThat(creation.openSteps(stage)).containsExactly("assess-environment");
        creation.completeAllSteps(stage);
        assertThat(creation.openRound(stage).item().text()).contains("Paso eximido: «Revisión jurídica»", GROUNDS);
        assertThat(logged("upkeep.step-skipped")).contains("Revisión jurídica", GROUNDS);
        assertThat(records.in(Set.of(AuditStream.initiative(stage.initiative())), Set.of("step-waiver")))
                .isEmpty();
        assertThat(history.of(List.of(stage.initiative().toString()), List.of()))
                .isEmpty();
    }

    @Test
    void afterGoingBackOnlyStepsThatCanRunAreOfferedForRework() {
        activate(withReview());
        Stage stage = creation.registered();
        creation.completeAllSteps(stage);
        activate(Map.of());
        creation.council(stage, Vote.RETURN);
        String task = "/tasks/" + creation.open(stage).get(0).id();

        assertThat(page(stage.director(), task))
                .contains("value=\"assess-environment\"")
                .doesNotContain("value=\"review\"");
        assertThatThrownBy(() ->
                        creation.work(stage, data -> data.putArray("reopen").add("review")))
                .isInstanceOf(FormInvalid.class);
    }

    @Test
    void aReopenedStepWithoutItsFormCanBeSkippedOrMigrated() {
        Map<String, String> complete =
                withPause().step(FIRST, "review", DIRECTOR).files();
        activateUnchecked(complete);
        List<Stage> stages = List.of(creation.registered(), creation.registered());
        for (Stage stage : stages) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.RETURN);
            creation.work(stage, data -> data.putArray("reopen").add("review"));
        }
        activateUnchecked(withPause().files());
        for (Stage stage : stages) {
            migrate(stage);
            creation.workOn(stage, "pause");
            assertThat(creation.openSteps(stage)).containsExactly("rework-step");
            page(stage.director(), "/initiatives/" + stage.initiative());
        }

        call(204, path(stages.get(0)) + "/skip", WITH_GROUNDS);
        activateUnchecked(complete);
        migrate(stages.get(1));

        for (Stage stage : stages) {
            assertThat(incident(stage).isMissingNode()).isTrue();
            creation.completeAllSteps(stage);
            assertThat(creation.openRound(stage).item().phase()).isEqualTo(Phase.MOBILISATION);
        }
    }

    @Test
    void aReviewThatAConditionReadsIsRetriedOrReassignedButNeverSkipped() {
        activateUnchecked(ChangedPhase.asking(ChangedPhase.CHECKBOX)
                .branch("exclusiveGateway", "needsPermit or neverSet")
                .files());
        Stage stage = creation.registered();
        creation.work(stage);
        String task = creation.open(stage).get(0).id();
        fail(stage.director(), task, Map.of());

        assertThat(may(stage)).containsExactly("retry", "reassign");
        assertThat(call(409, path(stage) + "/skip", WITH_GROUNDS)).contains("lee su respuesta");
        call(422, path(stage) + "/retry", Map.of());
        call(204, path(stage) + "/retry", WITH_GROUNDS);
        assertThat(incident(stage).isMissingNode()).isTrue();

        fail(stage.director(), task, Map.of());
        UUID lawyer = creation.person("abogada", null);
        call(422, path(stage) + "/reassign", to(auditor));
        call(204, path(stage) + "/reassign", to(lawyer));
        creation.as(admin, () -> {
            projection.refresh(task);
            return task;
        });

        assertThat(creation.openSteps(stage)).isEmpty();
        assertThat(page(lawyer, "/tasks/" + task)).contains("Respuestas de los pasos anteriores");
        assertThat(logged("upkeep.step-reassigned")).contains("Paso Ask", GROUNDS);
    }

    @Test
    void aSubmissionIsOnlyRetried() {
        activateUnchecked(new ChangedPhase("phase-mobilisation", "UserTask_SubmitMilestone")
                .branch("exclusiveGateway", "neverSet")
                .files());
        Stage stage = creation.registered();
        creation.workUntil(stage, "submit-milestone");
        Map<String, Object> answers = new HashMap<>();
        assertThatThrownBy(() -> creation.work(
                        stage, data -> data.properties().forEach(it -> answers.put(it.getKey(), it.getValue()))))
                .isInstanceOf(RuntimeException.class);
        fail(stage.director(), creation.open(stage).get(0).id(), answers);

        assertThat(may(stage)).containsExactly("retry");
        call(409, path(stage) + "/skip", WITH_GROUNDS);
        call(409, path(stage) + "/reassign", to(stage.director()));
    }

    @Test
    void anExternalTaskIsSkippedUnlessAConditionReadsItsResult() {
        activate(ChangedPhase.asking(ChangedPhase.AMOUNT).accounting().files());
        Stage needed = atExternalTask();
        assertThat(may(needed)).containsExactly("retry");
        Answer.of(
                mvc,
                200,
                post("/api/initiatives/" + needed.initiative() + "/withdraw").with(as.person(needed.director())),
                JSON.writeValueAsString(WITH_GROUNDS));

        activate(ChangedPhase.asking(ChangedPhase.AMOUNT).external().files());
        Stage stage = atExternalTask();
        assertThat(may(stage)).containsExactly("retry", "skip");
        call(204, path(stage) + "/skip", WITH_GROUNDS);

        creation.completeAllSteps(stage);
        assertThat(creation.openRound(stage).item().text()).contains("Crear centro de costo", GROUNDS);
    }

    private Map<String, String> to(UUID person) {
        return Map.of("person", people.find(person).orElseThrow().username(), "grounds", GROUNDS);
    }

    private Stage atExternalTask() {
        Stage stage = creation.registered();
        creation.work(stage);
        creation.work(stage, data -> data.put("amount", 7));
        clock.advance(Duration.ofDays(30));
        return stage;
    }

    private static Map<String, String> withReview() {
        return new ChangedProcess("creation/phase-mobilisation")
                .step(FIRST, "review", DIRECTOR)
                .files();
    }

    /** Has a step between the choice of the steps to reopen and their rework. */
    private static ChangedProcess withPause() {
        return new ChangedProcess("creation/phase-mobilisation").step("UserTask_AnswerRemarks", "pause", DIRECTOR);
    }

    private void migrate(Stage stage) {
        call(
                200,
                "/initiatives/" + stage.initiative() + "/migration",
                Map.of("release", releases.active().id(), "grounds", GROUNDS, "skipped", "WAIVE"));
    }

    private void fail(UUID person, String task, Map<String, Object> data) {
        assertThat(Answer.of(
                        mvc,
                        409,
                        post("/api/tasks/" + task + "/complete").with(as.person(person)),
                        JSON.writeValueAsString(Map.of("data", data))))
                .contains("model-failed");
    }

    private JsonNode incident(Stage stage) {
        return JSON.readTree(Answer.of(
                        mvc,
                        200,
                        get("/api/incidents").header("Accept-Language", "es").with(as.person(admin))))
                .valueStream()
                .filter(it -> it.path("initiative")
                        .asString("")
                        .equals(stage.initiative().toString()))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private List<String> may(Stage stage) {
        return incident(stage).path("may").valueStream().map(JsonNode::asString).toList();
    }

    private String path(Stage stage) {
        return "/incidents/" + incident(stage).path("id").asString();
    }

    /** The values of the newest entry of this kind. */
    private String logged(String event) {
        return jdbc.sql("""
                        SELECT string_agg(v::text, ' ') FROM audit_value v
                        WHERE (stream, seq) = (SELECT stream, seq FROM audit_entry WHERE event = ? ORDER BY seq DESC LIMIT 1)
                        """).param(event).query(String.class).single();
    }

    private String call(int status, String path, Map<String, ?> body) {
        return Answer.of(
                mvc,
                status,
                post("/api" + path).header("Accept-Language", "es").with(as.person(admin)),
                JSON.writeValueAsString(body));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).accept("text/html").with(as.visitor(person)));
    }
}
