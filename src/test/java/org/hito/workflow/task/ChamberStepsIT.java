package org.hito.workflow.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.delete;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.patch;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.put;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.runtime.Job;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.dossier.FrozenDossiers;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.creation.phase.PlannedDates;
import org.hito.identity.People;
import org.hito.initiative.Phase;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.AtDepth;
import org.hito.testing.ChangedProcess;
import org.hito.testing.Depth;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.step.ReminderSent;
import org.hito.workflow.validation.ModelFault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.event.ApplicationEvents;
import org.springframework.test.context.event.RecordApplicationEvents;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.json.JsonMapper;

/** Tests that the tasks, assignees, due dates and reminders that a chamber adds to a BPMN model work as modelled. */
@RecordApplicationEvents
@AtDepth(Depth.THOROUGH)
class ChamberStepsIT extends ReleaseTestBase {

    private static final Instant MONDAY = Instant.parse("2031-02-03T15:00:00Z");
    private static final String PHASE = "creation/phase-mobilisation";
    private static final String FIRST = "UserTask_FormulateHypothesis";
    private static final String REVIEW = "legal-review";
    private static final JsonMapper JSON = JsonMapper.shared();

    @Autowired
    People people;

    @Autowired
    Assignees assignees;

    @Autowired
    TaskOperations taskList;

    @Autowired
    FrozenDossiers dossiers;

    @Autowired
    PlannedDates planned;

    @Autowired
    CommunityCalendar calendar;

    @Autowired
    RecordCheck records;

    @Autowired
    ManagementService management;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    ApplicationEvents events;

    private final String key = "legal-" + UUID.randomUUID().toString().substring(0, 8);
    private UUID admin;
    private UUID lawyer;

    @BeforeEach
    void addPeople() {
        clock.moveTo(MONDAY);
        admin = creation.person("admin", "ADMINISTRATOR");
        lawyer = creation.person("abogada", null);
    }

    @Test
    void administratorsAndAuditorsAreNotOfferedAsAssignees() {
        UUID auditor = creation.person("auditor", "AUDITOR");

        assertThat(assignees.people().stream().flatMap(it -> assignees.person(it.value()).stream()))
                .contains(lawyer)
                .doesNotContain(admin, auditor);
    }

    @Test
    void aTaskFollowsItsGroupAndOtherwiseGoesToTheDirector() {
        ChangedProcess process = new ChangedProcess(PHASE).step(FIRST, REVIEW, groups(key));
        assertThat(assignees.warnings(process.bytes()))
                .extracting(ModelFault::key)
                .containsExactly("group-unknown");
        Stage stage = start(process);
        creation.work(stage);
        String task = "/tasks/" + creation.open(stage).get(0).id();
        assertThat(page(stage.director(), task)).contains("«" + key + "» no existe");
        events.clear();

        String group = createGroup(lawyer);
        assertThat(assignees.warnings(process.bytes())).isEmpty();
        assertThat(creation.openSteps(stage)).isEmpty();
        api(lawyer, 200, post("/api" + task + "/claim"));
        api(lawyer, 204, data(put("/api" + task + "/draft"), Map.of("opinion", "Mi borrador")));

        UUID colleague = creation.person("colega", null);
        api(admin, 200, change(group, lawyer, colleague));
        assertThat(page(lawyer, task)).contains("Mi borrador");
        assertThat(events.stream(TaskOpened.class).flatMap(it -> it.audience().stream()))
                .containsExactly("named@" + lawyer, "named@" + colleague);

        api(admin, 200, change(group, colleague));
        api(lawyer, 404, get("/api" + task));
        assertThat(page(colleague, task)).as("the draft that they shared").contains("Mi borrador");

        api(admin, 204, delete(group));
        assertThat(creation.openSteps(stage)).containsExactly(REVIEW);
        assertThat(page(stage.director(), "/initiatives/" + stage.initiative() + "/history"))
                .contains("«Revisión jurídica» pasó a la dirección");
        assertThat(records.in(Set.of(), Set.of("task-group"))).isEmpty();
    }

    @Test
    void onlyAdministratorsManageGroupsAndChangesInTheDatabaseAreDetected() {
        String group = createGroup(lawyer);
        api(lawyer, 403, get("/api/task-groups"));
        api(creation.person("auditor", "AUDITOR"), 403, change(group));
        assertThat(api(admin, 422, create(key))).contains("ya usa");
        api(admin, 422, create("director"));
        api(admin, 422, create("a,b"));
        clock.advance(Duration.ofDays(2));
        String path = group.substring("/api".length());
        Answer.of(
                mvc,
                302,
                post(path + "/change").param("name", "Asuntos legales").with(as.visitor(admin)));
        assertThat(page(admin, "/task-groups")).contains("Asuntos legales", key);
        assertThat(page(admin, path + "?at=2031-02-03")).contains("Oficina jurídica", username(lawyer));

        jdbc.sql("UPDATE inbox_group SET members = ARRAY[?] WHERE key = ?")
                .params(admin, key)
                .update();
        assertThat(records.in(Set.of(), Set.of("task-group"))).hasSize(1);
        api(admin, 200, change(group));
    }

    @Test
    void aNamedPersonReadsThePhaseOnlyWhileTheTaskIsOpenAndDoesItsRework() {
        Stage stage = start(new ChangedProcess(PHASE)
                .step("UserTask_RecordCommitments", REVIEW, groups("director") + " " + assignee()));
        creation.completeAllSteps(stage);
        String task = "/tasks/" + creation.open(by(lawyer, stage)).get(0).id();
        String page = page(lawyer, task);
        assertThat(page)
                .contains("Respuestas de los pasos anteriores")
                .doesNotContain("/initiatives/" + stage.initiative());
        String evidence = Pattern.compile("/documents/[0-9a-f-]{36}")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group();
        api(lawyer, 200, get("/api" + evidence));
        api(lawyer, 404, get("/api/documents/" + creation.upload(stage)));
        api(lawyer, 200, get("/api/documents/" + creation.upload(by(lawyer, stage))));
        api(lawyer, 404, get("/api/initiatives/" + stage.initiative()));
        assertThat(api(lawyer, 200, get("/api" + task + "/context"))).contains("formulate-hypothesis");
        assertThat(page(lawyer, "/inbox")).contains(task);

        Answer.of(mvc, 302, post(task).param("opinion", "Favorable").with(as.visitor(lawyer)));
        api(lawyer, 404, get("/api" + evidence));
        assertThat(api(lawyer, 200, get("/api" + task + "/context"))).doesNotContain("formulate-hypothesis");

        creation.completeAllSteps(stage);
        creation.council(stage, Vote.RETURN);
        creation.work(stage, data -> data.putArray("reopen").add(REVIEW));
        assertThat(creation.openSteps(stage)).isEmpty();
        assertThat(creation.openSteps(by(lawyer, stage))).containsExactly("rework-step");

        api(
                admin,
                200,
                patch("/api/people/" + lawyer).contentType("application/json").content("{\"enabled\":false}"));
        assertThat(creation.open(stage).get(0).fallbackReason()).contains(username(lawyer));
    }

    @Test
    void rolesResolveOrFallBackAndADueDateCountsWorkingDays() {
        Stage stage = start(new ChangedProcess(PHASE)
                .step(FIRST, "advise", groups("adviser"))
                .step("Task_advise", REVIEW, groups("chair") + " camunda:dueDate=\"P5D\""));
        creation.work(stage);
        assertThat(creation.open(stage).get(0).fallbackReason()).contains("«adviser»");
        creation.work(stage);
        creation.inTransaction(() -> {
            taskList.due("phase-mobilisation", stage.initiative().toString(), MONDAY);
            return stage;
        });
        assertThat(creation.open(by(creation.chair(stage), stage)))
                .extracting(TaskView::due)
                .containsExactly(calendar.endOf(LocalDate.parse("2031-02-10")));
    }

    @Test
    void stepsBetweenPhasesBelongToTheNextMilestone() {
        Stage stage = start(new ChangedProcess("creation/initiative-lifecycle")
                .step("CallActivity_Mobilisation", REVIEW, assignee())
                .step("Gateway_MobilisationResolution", "file-minutes", groups("director"))
                .replace(
                        "targetRef=\"Task_file-minutes\"/>",
                        "targetRef=\"Task_file-minutes\"><bpmn:conditionExpression>${resolution != 'RETURNED' and resolution != 'REJECTED'}"
                                + "</bpmn:conditionExpression></bpmn:sequenceFlow>"));
        for (Vote vote : List.of(Vote.RETURN, Vote.APPROVE)) {
            creation.completeAllSteps(stage);
            assertThat(creation.open(by(lawyer, stage)))
                    .extracting(TaskView::due)
                    .containsExactly(planned.of(stage.initiative(), Phase.MOBILISATION));
            assertThat(page(stage.director(), "/initiatives/" + stage.initiative()))
                    .contains("Revisión jurídica");
            clock.advance(Duration.ofHours(1));
            creation.work(by(lawyer, stage), data -> data.put("opinion", "Concepto " + vote));
            assertThat(page(
                            creation.chair(stage),
                            "/initiatives/" + stage.initiative() + "/dossier?phase=MOBILISATION"))
                    .contains("Concepto " + vote);
            creation.council(stage, vote);
        }
        assertThat(dossiers.of(stage.initiative())).hasSize(2);
        assertThat(creation.open(stage))
                .extracting(TaskView::due)
                .containsExactly(planned.of(stage.initiative(), Phase.STRATEGY));
        assertThat(page(stage.director(), "/initiatives/" + stage.initiative() + "/dossier?phase=IMPLEMENTATION"))
                .doesNotContain("Concepto APPROVE");
        assertThat(records.in(Set.of(AuditStream.initiative(stage.initiative())), Set.of("answer", "dossier")))
                .isEmpty();
    }

    @Test
    void timerCycleSendsOneReminderPerRepetition() {
        Stage stage = start(new ChangedProcess(PHASE).reminder(FIRST, "R3/P1W", "remindDelegate", ""));
        assertThat(fireTimers(stage, "Timer")).containsExactly(7L, 14L, 21L);
        assertThat(creation.auditEvents(stage))
                .filteredOn("task.reminder-sent"::equals)
                .hasSize(3);
        assertThat(page(stage.director(), "/inbox")).containsOnlyOnce("Falta su respuesta.");
        assertThat(page(stage.director(), "/initiatives/" + stage.initiative() + "/history?routine=true"))
                .contains("recordatorio «Recordar»");
        creation.completeAllSteps(stage);
        assertThat(dossiers.of(stage.initiative())).hasSize(1);
    }

    @Test
    void reminderWithExplicitRecipientsGoesOnlyToThem() {
        createGroup(lawyer);
        fireTimers(start(new ChangedProcess(PHASE).reminder(FIRST, "P2D", "remindDelegate", key)), "Timer");
        assertThat(events.stream(ReminderSent.class).map(ReminderSent::recipients))
                .containsExactly(Set.of(lawyer));
    }

    @Test
    void reusedNotificationDelegatesLogAReminderAndNoDelay() {
        Map<String, String> files = new TreeMap<>(new ChangedProcess(PHASE)
                .replace("timeDate", "timeDuration")
                .replace("${plannedDate.of(execution)}", "P2D")
                .files());
        files.putAll(new ChangedProcess("project/project-stage")
                .reminder("UserTask_ScreenProject", "P1D", "remindOwnerDelegate", "")
                .files());
        activateUnchecked(files);
        Stage stage = creation.registered();
        assertThat(fireTimers(stage, "StartEvent_PlannedDatePassed")).containsExactly(2L);
        proposeProject(stage);
        creation.workOn(stage, "decide-gate");
        assertThat(fireTimers(stage, "Timer")).containsExactly(3L);
        assertThat(creation.auditEvents(stage))
                .doesNotContain("initiative.delayed")
                .filteredOn("task.reminder-sent"::equals)
                .hasSize(2);
    }

    /** The lawyer is in no team, and also gets the standard steps of creation. */
    @Test
    void anOutsiderCompletesStepsInEveryExtensibleProcess() {
        Map<String, String> places = Map.of(
                "creation/initiative-lifecycle",
                "StartEvent_InitiativeRegistered",
                PHASE,
                "ServiceTask_CompileDossier",
                "creation/phase-strategy",
                "UserTask_WriteNarrative",
                "creation/phase-structuring",
                "UserTask_SecureResources",
                "creation/phase-implementation",
                "ServiceTask_EnterPhase",
                "operation/founding",
                "StartEvent_DesignApproved",
                "operation/operating-year",
                "UserTask_ReviewFactors",
                "project/project-gating",
                "StartEvent_ProjectProposed",
                "project/project-stage",
                "UserTask_ScreenProject",
                "project/project-gate",
                "StartEvent_GateReached");
        Map<String, String> files = new TreeMap<>();
        places.forEach((process, after) -> files.putAll(new ChangedProcess(process)
                .step(after, "review-" + process.split("/")[1], assignee())
                .files()));
        files.replaceAll((name, text) -> !name.contains("/creation/")
                ? text
                : text.replaceAll("camunda:candidateGroups=\"[^\"]*\"", assignee()));
        activate(files);
        Stage stage = creation.registered();
        Set<String> reviewed = new TreeSet<>();
        boolean proposed = false;
        for (int i = 0;
                i < 200
                        && creation.auditEvents(stage).stream()
                                        .filter("operation.year-begun"::equals)
                                        .count()
                                < 2;
                i++) {
            clock.advance(Duration.ofMinutes(1));
            Stage worker = creation.open(stage).isEmpty() ? by(lawyer, stage) : stage;
            List<TaskView> open = creation.open(worker);
            if (open.isEmpty()) {
                creation.council(stage, Vote.APPROVE);
                continue;
            }
            TaskView task = open.get(0);
            page(worker.director(), "/tasks/" + task.id());
            if (files.keySet().stream().anyMatch(it -> it.endsWith("/" + task.form() + ".form"))) {
                creation.work(worker, data -> data.put("opinion", "Concepto " + task.id()));
                assertThat(page(stage.director(), lastSubmission(stage))).contains("Concepto " + task.id());
                reviewed.add(task.form());
            } else {
                creation.work(worker);
            }
            if (!proposed && task.form().equals("record-launch")) {
                proposeProject(stage);
                proposed = true;
            }
        }
        assertThat(reviewed).hasSameSizeAs(places.keySet());
        assertThat(dossiers.of(stage.initiative()).get(0).content())
                .contains("review-initiative-lifecycle", "review-phase-mobilisation");
    }

    private String lastSubmission(Stage stage) {
        return "/initiatives/" + stage.initiative() + "/history/"
                + (creation.auditEvents(stage).lastIndexOf("task.submitted") + 1);
    }

    /** Runs an element's timers until none is left, and returns the days on which they fired, counted from the start. */
    private List<Long> fireTimers(Stage stage, String element) {
        Set<String> instances = taskList.openIn(stage.initiative()).stream()
                .map(TaskRow::processInstance)
                .collect(Collectors.toSet());
        List<Long> days = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            List<Job> timers = management.createJobQuery().activityId(element).list().stream()
                    .filter(it -> instances.contains(it.getProcessInstanceId()))
                    .toList();
            for (Job job : timers) {
                clock.moveTo(job.getDuedate().toInstant().plusSeconds(1));
                days.add(Duration.between(MONDAY, clock.instant()).toDays());
                management.executeJob(job.getId());
            }
        }
        return days;
    }

    private Stage start(ChangedProcess process) {
        activate(process.files());
        return creation.registered();
    }

    private static Stage by(UUID person, Stage stage) {
        return new Stage(person, stage.initiative(), stage.client());
    }

    private static String groups(String names) {
        return "camunda:candidateGroups=\"" + names + "\"";
    }

    private String assignee() {
        return "camunda:assignee=\"" + username(lawyer) + "\"";
    }

    private String username(UUID person) {
        return people.find(person).orElseThrow().username();
    }

    private String createGroup(UUID member) {
        return "/api/task-groups/"
                + JSON.readTree(api(admin, 201, create(key, member))).path("id").asString();
    }

    private MockHttpServletRequestBuilder create(String groupKey, UUID... members) {
        return data(
                post("/api/task-groups"),
                Map.of("name", "Oficina jurídica", "key", groupKey, "members", usernames(members)));
    }

    private MockHttpServletRequestBuilder change(String group, UUID... members) {
        return data(put(group), Map.of("name", "Oficina jurídica", "members", usernames(members)));
    }

    private List<String> usernames(UUID... members) {
        return Stream.of(members).map(this::username).toList();
    }

    private static MockHttpServletRequestBuilder data(MockHttpServletRequestBuilder request, Object data) {
        return request.contentType("application/json").content(JSON.writeValueAsString(Map.of("data", data)));
    }

    private String api(UUID person, int status, MockHttpServletRequestBuilder request) {
        return Answer.of(mvc, status, request.header("Accept-Language", "es").with(as.person(person)));
    }

    private String page(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).accept("text/html").with(as.visitor(person)));
    }
}
