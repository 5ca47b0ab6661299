package org.hito.council.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import com.jayway.jsonpath.JsonPath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.audit.RecordCheck;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.round.ConditionStatus;
import org.hito.council.round.CouncilFixture;
import org.hito.council.round.CouncilFixture.SubmittedMilestone;
import org.hito.council.round.ballot.CastBallot;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Outcome;
import org.hito.council.rule.Rules;
import org.hito.council.rule.Vote;
import org.hito.council.rule.WaivedBy;
import org.hito.identity.token.Tokens;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.event.InitiativeHeld;
import org.hito.initiative.event.InitiativeResumed;
import org.hito.initiative.event.InitiativeWithdrawn;
import org.hito.platform.MovableClock;
import org.hito.platform.problem.NotAllowed;
import org.hito.testing.Api;
import org.hito.testing.As;
import org.hito.testing.CouncilCommands;
import org.hito.testing.HitoTest;
import org.hito.testing.SendsTwice;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.test.context.event.ApplicationEvents;
import org.springframework.test.context.event.RecordApplicationEvents;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.test.web.servlet.request.MockHttpServletRequestBuilder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests a condition from the decision that set it to its end, through the real use cases and processes. */
@HitoTest
@RecordApplicationEvents
@ExtendWith(SendsTwice.class)
class ConditionLifeTest {

    private static final LocalDate DUE = LocalDate.of(2031, 5, 1);

    @Autowired
    CouncilFixture fixture;

    @Autowired
    CouncilCommands councils;

    @Autowired
    VerifyCondition verify;

    @Autowired
    ApplicationEvents events;

    @Autowired
    ConditionList conditions;

    @Autowired
    WaiveCondition waive;

    @Autowired
    MovableClock clock;

    @Autowired
    MyTasks tasks;

    @Autowired
    CompleteTask complete;

    @Autowired
    InAppNotifications inAppNotifications;

    @Autowired
    ManagementService management;

    @Autowired
    RuntimeService runtime;

    @Autowired
    JsonMapper json;

    @Autowired
    MockMvc mvc;

    @Autowired
    Tokens tokens;

    @Test
    void ownerSubmitsEvidenceAndAnotherPersonVerifiesIt() {
        SubmittedMilestone council = approved();
        TrackedCondition set = only(council);
        assertThat(set.status()).isEqualTo(ConditionStatus.OPEN);
        assertThat(set.owner()).isEqualTo(council.director());
        assertThat(set.due()).isEqualTo(DUE);
        assertThat(open(council.chair(), "verify-condition")).isEmpty();

        meet(council);

        assertThat(only(council).status()).isEqualTo(ConditionStatus.SHOWN);
        assertThat(open(council.director(), "meet-condition")).isEmpty();
        assertThat(open(council.members().get(1), "verify-condition")).isEmpty();
        verify(council, "NOT_ENOUGH", "Falta la firma de una de las partes");
        assertThat(only(council).status()).isEqualTo(ConditionStatus.OPEN);
        assertThat(only(council).grounds()).isEqualTo("Falta la firma de una de las partes");
        meet(council);
        verify(council, "MET", null);

        TrackedCondition met = only(council);
        assertThat(met.status()).isEqualTo(ConditionStatus.MET);
        assertThat(met.settled().by()).isEqualTo(council.chair());
        assertThat(running(met)).isZero();
        assertThat(fixture.auditEvents(council))
                .contains(
                        "council.condition-set",
                        "council.condition-shown",
                        "council.condition-sent-back",
                        "council.condition-met");
    }

    @Test
    void aDateThatHasPassedWhenTheVoteClosesMovesByFiveWorkingDays(
            @Autowired CastBallot castBallot, @Autowired RecordCheck records, @Autowired As as) {
        clock.moveTo(Instant.parse("2031-02-03T15:00:00Z"));
        SubmittedMilestone council = fixture.council(3);
        Condition passed = new Condition("Firmar el convenio", LocalDate.of(2031, 2, 4));
        Condition today = new Condition("Nombrar al gerente", LocalDate.of(2031, 2, 5));
        BallotContent ballot =
                new BallotContent(Vote.APPROVE_WITH_CONDITIONS, "Por estas razones", List.of(passed, today));
        UUID round = fixture.last(council).id();
        fixture.run(council.chair(), () -> castBallot.execute(round, ballot));
        clock.moveTo(Instant.parse("2031-02-05T15:00:00Z"));

        fixture.run(council.members().get(1), () -> castBallot.execute(round, ballot));

        List<TrackedCondition> set = conditions.ofRounds(List.of(round));
        assertThat(set).extracting(TrackedCondition::due).containsExactly(today.due(), LocalDate.of(2031, 2, 12));
        assertThat(timer(set.get(1), "BoundaryEvent_DueDatePassed")).isEqualTo(Instant.parse("2031-02-13T05:00:00Z"));
        assertThat(fixture.last(council).conditions()).containsExactly(passed, today);
        assertThat(fixture.auditEvents(council)).containsOnlyOnce("council.condition-moved");
        Api api = new Api(mvc, as);
        assertThat(api.get(council.chair(), "/api/rounds/" + round)
                        .at("/conditions/0/due")
                        .asString())
                .isEqualTo("2031-02-12");
        assertThat(api.page(council.director(), "/initiatives/" + council.initiative() + "/history"))
                .contains("ya había pasado al cerrar la votación");
        assertThat(records.compare())
                .filteredOn(it -> it.stream().equals("initiative:" + council.initiative()))
                .isEmpty();
    }

    @Test
    void aSecondVerificationStartsEmptyAndAMetConditionThreatensNoLapse(@Autowired As as) {
        Api api = new Api(mvc, as);
        SubmittedMilestone council = approved();
        UUID round = fixture.last(council).id();
        assertThat(api.page(council.chair(), "/decisions/" + round)).contains("Si vence sin cumplirse");
        meet(council);
        verify(council, "NOT_ENOUGH", "Falta la firma de una de las partes");
        meet(council);

        String task = open(council.chair(), "verify-condition").get(0).id();
        assertThat(api.get(council.chair(), "/api/tasks/" + task + "/form")
                        .path("data")
                        .toString())
                .contains("El convenio se firmó ayer")
                .doesNotContain("NOT_ENOUGH", "Falta la firma");

        verify(council, "MET", null);
        for (String page : List.of("/decisions/" + round, "/rounds/" + round)) {
            assertThat(api.page(council.chair(), page)).contains("Cumplida").doesNotContain("Si vence sin cumplirse");
        }
        assertThat(api.get(council.chair(), "/api/rounds/" + round)
                        .at("/conditions/0/status")
                        .asString())
                .isEqualTo("MET");
    }

    @Test
    void submitterOfTheEvidenceCannotVerifyIt() {
        SubmittedMilestone council = approved();
        meet(council);
        sql(
                "UPDATE council_condition SET shown_by = ? WHERE id = ?",
                council.chair(),
                only(council).id());

        assertThatThrownBy(() -> verify(council, "MET", null)).isInstanceOf(NotAllowed.class);
        assertThat(only(council).status()).isEqualTo(ConditionStatus.SHOWN);
    }

    @Test
    void timersRemindTheOwnerAndThenLapseTheCondition() {
        SubmittedMilestone council = approved();
        TrackedCondition set = only(council);
        assertThat(timer(set, "BoundaryEvent_DueDatePassed")).isEqualTo(Instant.parse("2031-05-02T05:00:00Z"));
        assertThat(timer(set, "BoundaryEvent_DueDateNear")).isEqualTo(Instant.parse("2031-04-24T05:00:00Z"));

        fire(set, "BoundaryEvent_DueDateNear");
        fire(set, "BoundaryEvent_DueDatePassed");

        assertThat(only(council).status()).isEqualTo(ConditionStatus.LAPSED);
        assertThat(events.stream(ConditionDue.class))
                .extracting(ConditionDue::condition)
                .contains(set.id());
        assertThat(events.stream(ConditionLapsed.class))
                .filteredOn(it -> it.condition().equals(set.id()))
                .singleElement()
                .satisfies(it -> assertThat(it.initiative()).isEqualTo(council.initiative()));
        assertThat(running(set)).isZero();
        fixture.run(
                council.director(),
                () -> assertThat(inAppNotifications.mine(10))
                        .extracting(InAppNotifications.InAppNotification::event)
                        .contains("council.condition-due", "council.condition-lapsed"));
        assertThat(fixture.auditEvents(council)).contains("council.condition-reminded", "council.condition-lapsed");
    }

    @Test
    void onlyTheChairExtendsAndWaivesWithAReasonIfTheRuleAllowsIt() {
        SubmittedMilestone council = approved(Rules.conditionsBy(WaivedBy.CHAIR));
        String path = "/api/conditions/" + only(council).id();
        String extended = "{\"until\":\"2031-06-02\",\"grounds\":\"La notaría tarda\"}";
        for (UUID other : List.of(council.director(), council.members().get(1), council.admin())) {
            assertThat(status(other, post(path + "/extend"), extended)).isIn(403, 404);
            assertThat(status(other, post(path + "/waive"), "{\"grounds\":\"Porque sí, en serio\"}"))
                    .isIn(403, 404);
        }
        UUID stranger = fixture.person("stranger", null);
        assertThat(status(stranger, get(path), null)).isEqualTo(404);
        assertThat(status(fixture.person("auditor", "AUDITOR"), get(path), null))
                .isEqualTo(200);
        assertThat(status(council.chair(), post(path + "/extend"), "{\"until\":\"2031-06-02\"}"))
                .isEqualTo(422);
        assertThat(status(council.chair(), post(path + "/extend"), "{\"until\":\"2031-04-30\",\"grounds\":\"Antes\"}"))
                .isEqualTo(422);
        assertThat(status(council.chair(), post(path + "/waive"), "{}")).isEqualTo(422);

        String seen = body(council.chair(), post(path + "/extend"), extended);
        assertThat(JsonPath.<String>read(seen, "$.due")).isEqualTo("2031-06-02");
        assertThat(JsonPath.<List<String>>read(seen, "$.may")).containsExactly("extend", "waive", "ask");
        assertThat(timer(only(council), "BoundaryEvent_DueDatePassed"))
                .isEqualTo(Instant.parse("2031-06-03T05:00:00Z"));

        String waived = body(council.chair(), post(path + "/waive"), "{\"grounds\":\"Ya no hace falta\"}");
        assertThat(JsonPath.<String>read(waived, "$.status")).isEqualTo("WAIVED");
        assertThat(open(council.director(), "meet-condition")).isEmpty();
        assertThat(running(only(council))).isZero();
        assertThat(status(council.chair(), post(path + "/waive"), "{\"grounds\":\"Otra vez\"}"))
                .isEqualTo(409);
        assertThat(fixture.auditEvents(council)).contains("council.condition-extended", "council.condition-waived");
    }

    @Test
    void byDefaultAWaiverNeedsAVoteAndTheChairMayExtendOnce() {
        SubmittedMilestone council = approved();
        String path = "/api/conditions/" + only(council).id();
        String waiver = "{\"grounds\":\"La ley ya no lo pide\"}";
        assertThat(body(council.chair(), get(path), null)).contains("\"may\":[\"extend\",\"ask\"]");
        assertThat(status(council.chair(), post(path + "/waive"), waiver)).isEqualTo(403);
        String later = "{\"until\":\"%s\",\"grounds\":\"La notaría tarda\"}";
        assertThat(status(council.chair(), post(path + "/extend"), later.formatted("2031-06-02")))
                .isEqualTo(200);
        assertThat(status(council.chair(), post(path + "/extend"), later.formatted("2031-07-02")))
                .isEqualTo(403);
        UUID member = council.members().get(1);
        assertThat(status(member, post(path + "/ask"), waiver)).isEqualTo(403);
        assertThat(status(council.director(), post(path + "/ask"), "{}")).isEqualTo(422);

        asked(council, later.formatted("2031-07-02"), Vote.APPROVE);
        assertThat(only(council).due()).isEqualTo(LocalDate.of(2031, 7, 2));
        assertThat(timer(only(council), "BoundaryEvent_DueDatePassed"))
                .isEqualTo(Instant.parse("2031-07-03T05:00:00Z"));
        asked(council, waiver, Vote.REJECT);
        assertThat(only(council).status()).isEqualTo(ConditionStatus.OPEN);
        asked(council, waiver, Vote.APPROVE);

        assertThat(only(council).status()).isEqualTo(ConditionStatus.WAIVED);
        assertThat(running(only(council))).isZero();
        assertThat(open(council.director(), "meet-condition")).isEmpty();
        assertThat(fixture.auditEvents(council))
                .contains("council.condition-waiver-asked", "council.condition-waived-by-body");
    }

    @Test
    void noActionIsOfferedOrAcceptedWhileTheInitiativeIsOnHold() {
        SubmittedMilestone council = approved();
        String path = "/api/conditions/" + only(council).id();
        assertThat(body(council.chair(), get(path), null)).contains("\"may\":[\"extend\",\"ask\"]");

        fixture.status(council.initiative(), InitiativeStatus.ON_HOLD);

        for (UUID person : List.of(council.chair(), council.director())) {
            assertThat(body(person, get(path), null)).contains("\"may\":[]");
        }
        String sent = "{\"until\":\"2031-06-02\",\"grounds\":\"La notaría tarda\"}";
        assertThat(status(council.chair(), post(path + "/extend"), sent)).isEqualTo(409);
        assertThat(status(council.chair(), post(path + "/ask"), sent)).isEqualTo(409);
        assertThat(status(council.director(), post(path + "/ask"), sent)).isEqualTo(409);
    }

    @Test
    void whoeverWasRecusedFromTheItemDoesNotVoteOnItsConditions() {
        SubmittedMilestone council = fixture.council(4);
        UUID recused = council.members().get(3);
        fixture.run(recused, () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        for (int member : List.of(0, 1)) {
            fixture.vote(council, member, Vote.APPROVE_WITH_CONDITIONS);
        }
        UUID item = fixture.as(
                council.director(), () -> councils.askBody(only(council).id(), null, "La ley ya no lo pide"));

        assertThat(fixture.last(item).seatOf(recused).orElseThrow().recused()).isTrue();
        assertThat(fixture.last(item).item().text()).contains("La ley ya no lo pide");
    }

    @Test
    void aFormerMemberIsNotOfferedALaterVoteOnTheCondition() {
        SubmittedMilestone council = approved();
        String path = "/conditions/" + only(council).id();
        fixture.run(council.admin(), () -> councils.vacate(council.seats().get(1)));

        String motion = JsonPath.read(
                body(council.director(), post("/api" + path + "/ask"), "{\"grounds\":\"Ya no aplica\"}"), "$.motion");

        assertThat(body(council.chair(), get("/api" + path), null)).contains(motion);
        assertThat(body(council.members().get(1), get("/api" + path), null)).doesNotContain(motion);
    }

    /** The director submits a motion, and two of the three members vote. */
    private void asked(SubmittedMilestone council, String sent, Vote vote) {
        String path = "/api/conditions/" + only(council).id();
        String voted = JsonPath.read(body(council.director(), post(path + "/ask"), sent), "$.motion");
        assertThat(status(council.director(), post(path + "/ask"), sent)).isEqualTo(409);
        for (int member : List.of(0, 1)) {
            fixture.run(council.members().get(member), () -> fixture.cast(UUID.fromString(voted), vote));
        }
    }

    @Test
    void aRecusedChairNeitherChangesNorVerifiesACondition() {
        SubmittedMilestone council = fixture.council(4);
        fixture.run(council.chair(), () -> councils.recuse(fixture.last(council).id(), "Mi empresa se beneficia"));
        for (int member : List.of(1, 2)) {
            fixture.vote(council, member, Vote.APPROVE_WITH_CONDITIONS);
        }
        String path = "/api/conditions/" + only(council).id();
        assertThat(JsonPath.<List<String>>read(body(council.chair(), get(path), null), "$.may"))
                .isEmpty();
        assertThat(status(council.chair(), post(path + "/waive"), "{\"grounds\":\"Ya no hace falta\"}"))
                .isEqualTo(403);
        assertThat(status(
                        council.chair(),
                        post(path + "/extend"),
                        "{\"until\":\"2031-06-02\",\"grounds\":\"La notaría tarda\"}"))
                .isEqualTo(403);
        meet(council);
        assertThat(open(council.chair(), "verify-condition")).isEmpty();
        UUID condition = only(council).id();
        assertThatThrownBy(() -> fixture.run(council.chair(), () -> verify.toVerify(condition)))
                .isInstanceOf(NotAllowed.class);
        assertThat(only(council).status()).isEqualTo(ConditionStatus.SHOWN);
    }

    @Test
    void chairCannotWaiveTheirOwnCondition() {
        SubmittedMilestone council = approved();
        sql(
                "UPDATE council_condition SET owner = ? WHERE id = ?",
                council.chair(),
                only(council).id());
        String path = "/api/conditions/" + only(council).id();
        assertThat(status(council.chair(), post(path + "/waive"), "{\"grounds\":\"Ya no hace falta\"}"))
                .isEqualTo(403);
        assertThat(JsonPath.<List<String>>read(body(council.chair(), get(path), null), "$.may"))
                .containsExactly("ask");
    }

    @Test
    void listFiltersByInitiativeOrBodyAndShowsOnlyVisibleConditions() {
        SubmittedMilestone council = approved();
        approved();
        String ofInitiative = "/api/conditions?initiative=" + council.initiative();
        for (UUID reader : List.of(council.director(), council.members().get(1))) {
            assertThat(JsonPath.<List<String>>read(body(reader, get(ofInitiative), null), "$.items[*].text"))
                    .containsExactly("Firmar el convenio");
        }
        assertThat(JsonPath.<List<String>>read(
                        body(council.chair(), get("/api/conditions?body=" + council.body() + "&pending=true"), null),
                        "$.items[*].id"))
                .containsExactly(only(council).id().toString());
        assertThat(JsonPath.<List<String>>read(body(council.chair(), get("/api/conditions"), null), "$.items[*].id"))
                .containsExactly(only(council).id().toString());
        assertThat(JsonPath.<List<String>>read(
                        body(fixture.person("stranger", null), get(ofInitiative), null), "$.items"))
                .isEmpty();
        assertThat(JsonPath.<List<String>>read(
                        body(council.chair(), get("/api/conditions?initiative=nothing"), null), "$.items"))
                .isEmpty();
        assertThat(status(council.chair(), get("/api/conditions?after=x"), null))
                .isEqualTo(400);
    }

    @Test
    void reminderIsSentAgainAfterTheDueDateIsExtended() {
        SubmittedMilestone council = approved();
        TrackedCondition set = only(council);
        clock.moveTo(Instant.parse("2031-04-24T05:00:01Z"));
        fire(set, "BoundaryEvent_DueDateNear");

        fixture.run(council.chair(), () -> councils.extend(set.id(), LocalDate.of(2031, 6, 4), "Falta la notaría"));

        assertThat(timer(set, "BoundaryEvent_DueDateNear")).isEqualTo(Instant.parse("2031-05-28T05:00:00Z"));
        clock.moveTo(Instant.parse("2031-05-28T05:00:01Z"));
        fire(set, "BoundaryEvent_DueDateNear");
        assertThat(events.stream(ConditionDue.class))
                .filteredOn(it -> it.condition().equals(set.id()))
                .extracting(ConditionDue::due)
                .containsExactly(DUE, LocalDate.of(2031, 6, 4));
        assertThat(timer(set, "BoundaryEvent_DueDateNear"))
                .as("no third time by itself")
                .isAfter(Instant.parse("2120-01-01T00:00:00Z"));
    }

    @Test
    void conditionIsPausedExtendedAndDroppedAsItsInitiativeChangesStatus() {
        SubmittedMilestone council = approved();
        TrackedCondition set = only(council);

        fixture.publishEvent(new InitiativeHeld(council.initiative()));
        assertThat(timer(set, "BoundaryEvent_DueDatePassed")
                        .atZone(ZoneOffset.UTC)
                        .getYear())
                .isEqualTo(2999);

        fixture.publishEvent(new InitiativeResumed(council.initiative(), Duration.ofHours(30)));
        assertThat(only(council).due()).isEqualTo(DUE.plusDays(2));
        assertThat(timer(set, "BoundaryEvent_DueDatePassed")).isEqualTo(Instant.parse("2031-05-04T05:00:00Z"));

        fixture.publishEvent(new InitiativeWithdrawn(council.initiative()));
        assertThat(only(council).status()).isEqualTo(ConditionStatus.DROPPED);
        assertThat(running(set)).isZero();
        assertThat(fixture.auditEvents(council)).contains("council.condition-moved", "council.condition-dropped");
    }

    private SubmittedMilestone approved() {
        return approved(CouncilRule.SIMPLE);
    }

    private SubmittedMilestone approved(CouncilRule rule) {
        SubmittedMilestone council = fixture.council(3, rule, List.of());
        fixture.vote(council, 0, Vote.APPROVE_WITH_CONDITIONS);
        fixture.vote(council, 1, Vote.APPROVE_WITH_CONDITIONS);
        assertThat(fixture.rounds(council).get(0).end().outcome()).isEqualTo(Outcome.APPROVED_WITH_CONDITIONS);
        return council;
    }

    private TrackedCondition only(SubmittedMilestone council) {
        return fixture.as(
                council.chair(),
                () -> conditions
                        .page(new ConditionList.Filter(council.initiative(), null, false), null, 10)
                        .items()
                        .get(0));
    }

    private List<MyTasks.TaskView> open(UUID person, String definition) {
        return fixture.as(
                person,
                () -> tasks.page(null, MyTasks.Scope.BOTH, null, 50).items().stream()
                        .filter(it -> it.definition().equals(definition))
                        .toList());
    }

    private void meet(SubmittedMilestone council) {
        String task = open(council.director(), "meet-condition").get(0).id();
        ObjectNode data = json.createObjectNode().put("shown", "El convenio se firmó ayer");
        fixture.run(council.director(), () -> complete.execute(task, data));
    }

    private void verify(SubmittedMilestone council, String decision, @Nullable String grounds) {
        String task = open(council.chair(), "verify-condition").get(0).id();
        ObjectNode data = json.createObjectNode().put("decision", decision);
        if (grounds != null) {
            data.put("grounds", grounds);
        }
        fixture.run(council.chair(), () -> complete.execute(task, data));
    }

    private long running(TrackedCondition condition) {
        return runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(condition.id().toString())
                .count();
    }

    private String job(TrackedCondition condition, String element) {
        String instance = runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(condition.id().toString())
                .singleResult()
                .getId();
        return management.createJobQuery().processInstanceId(instance).timers().list().stream()
                .filter(it -> management
                        .createJobDefinitionQuery()
                        .jobDefinitionId(it.getJobDefinitionId())
                        .singleResult()
                        .getActivityId()
                        .equals(element))
                .findFirst()
                .orElseThrow()
                .getId();
    }

    private Instant timer(TrackedCondition condition, String element) {
        return management
                .createJobQuery()
                .jobId(job(condition, element))
                .singleResult()
                .getDuedate()
                .toInstant();
    }

    private void fire(TrackedCondition condition, String element) {
        management.executeJob(job(condition, element));
    }

    @Autowired
    org.springframework.jdbc.core.simple.JdbcClient jdbc;

    private void sql(String sql, Object... params) {
        jdbc.sql(sql).params(params).update();
    }

    private int status(UUID person, MockHttpServletRequestBuilder request, @Nullable String body) {
        return answer(person, request, body).getStatus();
    }

    private String body(UUID person, MockHttpServletRequestBuilder request, @Nullable String body) {
        MockHttpServletResponse answer = answer(person, request, body);
        assertThat(answer.getStatus()).isEqualTo(200);
        return new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
    }

    private MockHttpServletResponse answer(UUID person, MockHttpServletRequestBuilder request, @Nullable String body) {
        try {
            String token = tokens.create(person).token();
            request.header("Authorization", "Bearer " + token);
            if (body != null) {
                request.contentType("application/json").content(body);
            }
            return mvc.perform(request).andReturn().getResponse();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
