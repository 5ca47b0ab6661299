package org.hito.workflow.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.workflow.logic.ChangedPhase.AMOUNT;
import static org.hito.workflow.logic.ChangedPhase.asking;
import static org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors.httpBasic;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.HistoryEntry;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.identity.TokenScope;
import org.hito.identity.token.Tokens;
import org.hito.project.proposal.ProposeProjectStart;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.testing.ValidatesResponses;
import org.hito.workflow.history.HistoryCheck;
import org.hito.workflow.task.command.FormCommands;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests Camunda external tasks through the REST API that workers use. Each test must deploy customised models, which is
 * slow, so it follows one task through several situations.
 */
@ValidatesResponses
@AtDepth(Depth.CI)
class ExternalTasksIT extends ReleaseTestBase {

    private static final String TOPIC = "erp-cost-centre";
    private static final String NEXT = "assess-environment";
    private static final String FUNDED = "'variables':{'budgetAvailable':{'value':true}}";
    private static final Path EXAMPLE = Path.of("src/test/clients/worker.mjs");

    @Autowired
    History history;

    @Autowired
    HistoryCheck historyCheck;

    @Autowired
    RuntimeService runtime;

    @Autowired
    FormCommands commands;

    @Autowired
    Tokens tokens;

    private UUID account;
    private String token;

    @BeforeEach
    void issueToken() {
        account = creation.person("accounting", "ADMINISTRATOR");
        token = as.token(account, TokenScope.WORKER, TOPIC);
    }

    /** Deployments are ordered by time, so the standard release must not be restored in the future. */
    @AfterEach
    void releaseClock() {
        clock.release();
    }

    @Test
    void theWorkerOfTheManualRunsOnCamundasClient() throws Exception {
        assertThat(Files.readString(Path.of("src/docs/integrating/external-tasks.md")))
                .contains(Files.readString(EXAMPLE));
        activate(asking(AMOUNT).accounting().files());
        List<Stage> stages = List.of(waiting(1_000), waiting(900_000_000), waiting(0));

        ProcessBuilder node =
                new ProcessBuilder("node", EXAMPLE.toString()).redirectError(ProcessBuilder.Redirect.INHERIT);
        node.environment().putAll(Map.of("HITO_URL", "http://127.0.0.1:" + port, "HITO_TOKEN", token));
        Process worker = node.start();
        try {
            List<String> log = CompletableFuture.supplyAsync(() -> worker.inputReader(StandardCharsets.UTF_8)
                            .lines()
                            .limit(4)
                            .toList())
                    .get(2, TimeUnit.MINUTES);
            assertThat(stages).as("%s", log).flatMap(creation::openSteps).containsExactly(NEXT, "extra0", "rejected");
        } finally {
            worker.destroyForcibly().waitFor();
            // The worker's last long poll must not take the tasks of the next test.
            revokeToken();
        }
        assertThat(String.valueOf(completion(stages.get(0))))
                .contains("CC-" + creation.initiative(stages.get(0)).reference(), account.toString());
        Stage funded = stages.get(0);
        assertThat(read(
                        funded,
                        "/initiatives/" + funded.initiative() + "/history/"
                                + completion(funded).seq()))
                .contains("Un sistema externo completó", "CC-");
        assertThat(historyCheck.of(
                        stages.stream().map(it -> it.initiative().toString()).toList(), List.of()))
                .isEmpty();
    }

    @Test
    void aWorkerReachesOnlyItsTopicsAndTheMappedVariables() {
        activate(asking(AMOUNT).accounting().files());
        Stage stage = waiting(7);
        List<String> logged = creation.auditEvents(stage);
        assertThat(fetch("'processVariables':{'round':1,'initiativeId':'" + stage.initiative() + "'}"))
                .isEmpty();
        assertThat(fetch("'businessKey':'other'")).isEmpty();
        assertThat(creation.auditEvents(stage)).isEqualTo(logged);

        JsonNode task = fetch("""
                'variables':['amount','round'],'processVariables':{'amount':7},'localVariables':false,'businessKey':null,
                'processDefinitionId':null,'processDefinitionIdIn':null,'processDefinitionKey':null,'processDefinitionKeyIn':null,
                'processDefinitionVersionTag':null,'withoutTenantId':false,'tenantIdIn':null,'includeExtensionProperties':false
                """).get(0);
        String id = task.path("id").asString();
        assertThat(task.path("variables")).hasToString("{\"amount\":{\"type\":\"Long\",\"value\":7,\"valueInfo\":{}}}");
        assertThat(task.path("lockExpirationTime").asString()).matches("[\\d-]{10}T[\\d:]{8}\\.\\d{3}-0500");
        assertThat(fetch()).as("locked").isEmpty();
        call(204, id + "/unlock");
        assertThat(call(400, id + "/complete", FUNDED).path("message").asString())
                .contains("workerId");

        String own = token;
        token = as.token(account, TokenScope.WORKER, "payroll");
        assertThat(fetch()).isEmpty();
        List.of("complete", "failure", "bpmnError", "lock", "extendLock", "unlock")
                .forEach(it -> call(404, id + "/" + it));
        token = as.token(account, TokenScope.WRITE);
        call(403, "fetchAndLock", "'maxTasks':1");
        token = own;
        call(404, id + "/priority");
        call(400, "fetchAndLock");

        assertThat(fetch().get(0).path("variables").propertyNames()).containsExactly("amount", "reference");
        call(400, id + "/complete");
        call(400, id + "/complete", FUNDED.replace("true", "'yes'"));
        call(
                400,
                id + "/complete",
                FUNDED,
                "'localVariables':{'x':{'type':'Object','valueInfo':{'serializationDataFormat':'application/x-java-serialized-object'}}}");
        call(
                204,
                id + "/complete",
                FUNDED,
                "'localVariables':{'round':{'value':9},'raw':{'type':'json','value':'{}'}}");
        call(404, id + "/complete", FUNDED);
        assertThat(runtime.getVariables(task.path("processInstanceId").asString()))
                .containsEntry("round", 1)
                .containsEntry("funded", true)
                .doesNotContainKeys("raw", "amount");
        assertThat(completion(stage).data()).containsEntry("ignoredVariables", List.of("raw", "round"));
    }

    @Test
    void aWorkerLocksByIdAndAuthenticatesByHttpBasic() {
        activate(asking(AMOUNT).accounting().files());
        Stage stage = waiting(7);
        String id = fetch().get(0).path("id").asString();
        String lock = id + "/lock";

        lockAsOther(400, id, token);
        call(400, lock);
        call(400, lock, "'lockDuration':0");
        call(204, lock, "'lockDuration':7200000");
        clock.advance(Duration.ofMinutes(119));
        assertThat(fetch()).isEmpty();
        assertThat(incident(stage)).isEmpty();

        clock.advance(Duration.ofMinutes(1));
        for (TokenScope other : List.of(TokenScope.READ, TokenScope.WRITE)) {
            lockAsOther(401, id, as.token(account, other));
        }
        lockAsOther(401, id, "wrong");
        lockAsOther(404, id, as.token(account, TokenScope.WORKER, "payroll"));
        Answer.of(mvc, 401, get("/api/tables").with(httpBasic("worker", token)));
        lockAsOther(204, id, token);
        call(400, id + "/complete", FUNDED);
        assertThat(creation.auditEvents(stage)).containsOnlyOnce("external-task.fetched");

        call(204, id + "/unlock");
        call(204, lock, "'lockDuration':1000");
        call(204, id + "/failure");
        assertThat(call(400, lock, "'lockDuration':1000").path("message").asString())
                .contains("reintentos");
        Answer.of(
                mvc,
                302,
                post("/incidents/" + id + "/retry")
                        .param("grounds", "Ya responde")
                        .with(as.visitor("admin")));
        command(stage, "hold");
        call(409, lock, "'lockDuration':1000");
        command(stage, "resume");
        call(204, lock, "'lockDuration':1000");
        assertThat(creation.auditEvents(stage))
                .filteredOn("external-task.fetched"::equals)
                .hasSize(2);
        call(204, id + "/complete", FUNDED);
    }

    @Test
    void aTaskThatIsNotDoneBecomesAnIncident() {
        activate(asking(AMOUNT).accounting().files());
        Stage stage = waiting(7);
        assertThat(read(stage, "/api/portfolio")).contains("Sistema externo").doesNotContain("sin tarea");
        assertThat(incident(stage)).isEmpty();
        clock.advance(Duration.ofHours(1));
        assertThat(incident(stage)).contains("Ningún sistema externo");
        String id = fetch().get(0).path("id").asString();
        assertThat(incident(stage)).as("after a late worker").isEmpty();

        call(204, id + "/extendLock", "'newDuration':7200000");
        clock.advance(Duration.ofHours(2));
        assertThat(incident(stage)).isEmpty();
        call(400, id + "/extendLock", "'newDuration':1");
        clock.advance(Duration.ofHours(1));
        assertThat(fetch()).hasSize(1);
        assertThat(incident(stage)).contains("no lo completó");

        command(stage, "hold");
        call(409, id + "/complete", FUNDED);
        clock.advance(Duration.ofHours(1));
        assertThat(fetch()).isEmpty();
        assertThat(incident(stage)).isEmpty();
        command(stage, "resume");
        assertThat(incident(stage)).isEmpty();

        call(204, id + "/failure", "'retries':1,'retryTimeout':60000,'errorDetails':'trace'");
        assertThat(fetch()).isEmpty();
        clock.advance(Duration.ofMinutes(1));
        assertThat(fetch().get(0).path("errorDetails").asString()).isEqualTo("trace");
        call(204, id + "/failure", "'errorMessage':'Periodo cerrado'");
        assertThat(fetch()).isEmpty();
        assertThat(Answer.of(mvc, 200, get("/incidents").with(as.visitor("admin"))))
                .contains("Periodo cerrado", id + "/retry");
        Answer.of(
                mvc,
                302,
                post("/incidents/" + id + "/retry")
                        .param("grounds", "Ya responde")
                        .with(as.visitor("admin")));
        assertThat(incident(stage)).isEmpty();
        assertThat(fetch()).hasSize(1);

        call(204, id + "/bpmnError", "'errorCode':'UNCAUGHT'");
        assertThat(incident(stage)).contains("UNCAUGHT");
        command(stage, "withdraw");
        assertThat(incident(stage)).isEmpty();
        call(404, id + "/complete", FUNDED);
    }

    @Test
    void aProjectPassesItsNameAndWaitsWhileItsInitiativeIsOnHold() {
        String file = "bpmn/project/project-gating.bpmn";
        String step = """
                <bpmn:serviceTask id='Erp' name='Abrir cuenta' camunda:type='external' camunda:topic='erp-cost-centre'>
                  <bpmn:extensionElements><camunda:inputOutput>
                    <camunda:inputParameter name='label'>${initiativeName}: ${projectName}</camunda:inputParameter>
                  </camunda:inputOutput></bpmn:extensionElements>
                </bpmn:serviceTask><bpmn:sequenceFlow id='Opened' sourceRef='Erp' targetRef='CallActivity_Screening'/>
                """;
        activateUnchecked(Map.of(
                file,
                shipped(file)
                        .replace("targetRef=\"CallActivity_Screening\"", "targetRef=\"Erp\"")
                        .replaceFirst("(?=<bpmn:callActivity)", Matcher.quoteReplacement(step))));
        Stage stage = creation.registered();
        var project = creation.as(stage.director(), () -> {
            var form = creation.inTransaction(() -> commands.form(ProposeProjectStart.class, stage.initiative()));
            return commands.submit(
                    ProposeProjectStart.class,
                    stage.initiative(),
                    stage.client().answer(form.schema(), form.initial()));
        });
        creation.workOn(stage, "decide-gate");
        assertThat(read(stage, "/projects/" + project.id())).contains("Abrir cuenta", "Sistema externo");
        command(stage, "hold");
        assertThat(fetch()).isEmpty();
        command(stage, "resume");

        JsonNode task = fetch().get(0);
        assertThat(task.at("/variables/label/value").asString())
                .isEqualTo(creation.initiative(stage).name() + ": " + project.name());
        call(204, task.path("id").asString() + "/complete");
        assertThat(creation.openSteps(stage)).contains("screen-project");
    }

    private Stage waiting(int amount) {
        Stage stage = creation.registered();
        creation.work(stage);
        creation.workOn(stage, "ask", it -> it.put("amount", amount));
        return stage;
    }

    private void lockAsOther(int status, String id, String password) {
        var request = post("/api/engine/external-task/" + id + "/lock").with(httpBasic("any name", password));
        Answer.of(mvc, status, request, "{\"workerId\":\"other\",\"lockDuration\":600000}");
    }

    private void revokeToken() {
        Answer.of(
                mvc,
                204,
                delete("/api/tokens/" + tokens.of(account).get(0).id()).with(as.person(account)));
    }

    private JsonNode fetch() {
        return fetch("'variables':null");
    }

    private JsonNode fetch(String filters) {
        return call(
                200,
                "fetchAndLock",
                "'maxTasks':5,'usePriority':true,'sorting':[]",
                "'topics':[{'topicName':'%s','lockDuration':600000,%s}]".formatted(TOPIC, filters));
    }

    private JsonNode call(int status, String path, String... members) {
        String body = Stream.concat(Stream.of("'workerId':'erp'"), Stream.of(members))
                .collect(Collectors.joining(",", "{", "}"));
        var request = post("/api/engine/external-task/" + path).header("Authorization", "Bearer " + token);
        return JsonMapper.shared().readTree(Answer.of(mvc, status, request, body.replace('\'', '"')));
    }

    private void command(Stage stage, String name) {
        var request =
                post("/api/initiatives/" + stage.initiative() + "/" + name).with(as.person(stage.director()));
        Answer.of(mvc, 200, request, "{\"grounds\":\"Lo pidió la Cámara\"}");
    }

    private String read(Stage stage, String path) {
        return Answer.of(
                mvc,
                200,
                get(path).with(path.startsWith("/api") ? as.person(stage.director()) : as.visitor(stage.director())));
    }

    private String incident(Stage stage) {
        return JsonMapper.shared()
                .readTree(Answer.of(mvc, 200, get("/api/incidents").with(as.person("admin"))))
                .findParents("reason")
                .stream()
                .filter(it -> it.path("initiative")
                        .asString("")
                        .equals(stage.initiative().toString()))
                .map(it -> it.path("reason").asString())
                .collect(Collectors.joining());
    }

    private HistoryEntry completion(Stage stage) {
        return history.find(AuditStream.initiative(stage.initiative()), "external-task.completed", "element", "Erp")
                .orElseThrow();
    }
}
