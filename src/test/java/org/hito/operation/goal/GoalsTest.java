package org.hito.operation.goal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.journey.DownloadedText;
import org.hito.operation.plan.StrategicAxis;
import org.hito.operation.plan.YearAction;
import org.hito.operation.year.lifecycle.YearLifecycle;
import org.hito.platform.MovableClock;
import org.hito.platform.community.CommunityCalendar;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.HitoTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests regional goals, and linking work to them, over HTTP. {@code SameFiguresTest} checks their report on the demo
 * data.
 */
@HitoTest
class GoalsTest {

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture fixture;

    @Autowired
    YearLifecycle lifecycle;

    @Autowired
    Goals goals;

    @Autowired
    RecordCheck check;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    JsonMapper json;

    @Autowired
    MovableClock clock;

    @Autowired
    CommunityCalendar calendar;

    private final String prefix = UUID.randomUUID().toString().substring(0, 8) + "-g";
    private Stage stage;
    private UUID chair;

    @BeforeEach
    void register() {
        clock.moveTo(clock.instant());
        stage = fixture.registered();
        chair = fixture.chair(stage);
    }

    @Test
    void theChairAndTheSecretaryMaintainTheList() {
        String path = "/api/goals/" + add("10");
        send(fixture.member(stage, "SECRETARY"), 201, "/api/goals", form("2"));
        send(stage.director(), 403, "/api/goals", form("3"));
        send(stage.director(), 403, path + "/retire", Map.of());
        assertThat(send(chair, 422, path + "/edit", form("2 ")).toString()).contains("ya tiene este código");
        send(chair, 200, path + "/edit", form("10"));
        assertThat(read(chair, "/api/goals").findValuesAsString("code"))
                .containsSubsequence(prefix + "2", prefix + "10");

        send(chair, 200, path + "/retire", Map.of());
        send(chair, 409, path + "/retire", Map.of());
        assertThat(send(chair, 200, path + "/restore", Map.of())
                        .required("retired")
                        .asBoolean())
                .isFalse();
    }

    @Test
    void theListIsLimited(@Autowired TransactionTemplate transaction) {
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            String insert =
                    "INSERT INTO operation_goal SELECT gen_random_uuid(), n, n, 'DEVELOPMENT_PLAN', '', false FROM generate_series(1, ?) n";
            jdbc.sql(insert).param(Goals.MAX_ACTIVE - 1 - goals.active().size()).update();
            assertThat(goals.belowLimit().isGranted()).isTrue();
            jdbc.sql(insert).param(1).update();
            assertThat(goals.belowLimit().isGranted()).isFalse();
        });
    }

    @Test
    void aChangedRowDiffersFromTheSystemLog() {
        String goal = add("1");
        String flip = "UPDATE operation_goal SET retired = NOT retired WHERE id::text = ?";
        jdbc.sql(flip).param(goal).update();
        assertThat(differences()).extracting(Difference::path).containsExactly("/goals/" + goal);
        jdbc.sql(flip).param(goal).update();
        assertThat(differences()).isEmpty();
    }

    @Test
    void aLinkFollowsAnAmendedPlanAndCanBeReadAsOfADate() throws Exception {
        String goal = add("1");
        String progress = "/api/goals/" + goal + "/progress";
        UUID year = beginYear(2031);
        String first = "/api/goal-links/" + plan(year, "Feria");
        Map<String, ?> chosen = Map.of("goals", List.of(goal));
        UUID stranger = fixture.person("stranger", "DIRECTOR");
        send(chair, 403, first, chosen);
        send(stranger, 404, first, chosen);
        send(stage.director(), 200, first, chosen);
        String then = "?at=" + calendar.today();
        clock.advance(Duration.ofDays(2));

        UUID amended = plan(year, "Feria andina");
        assertThat(titles(chair, progress)).containsExactly("Feria andina");
        assertThat(titles(stranger, progress)).isEmpty();

        Answer.of(mvc, 302, post("/goal-links/" + amended).with(as.visitor(stage.director())));
        assertThat(titles(chair, progress)).isEmpty();
        assertThat(titles(chair, progress + then)).containsExactly("Feria");
        assertThat(Answer.of(mvc, 200, get("/goals/" + goal + then).with(as.visitor(chair))))
                .contains("Feria")
                .doesNotContain("/retire");
        String list = Answer.of(mvc, 200, get("/goals" + then).with(as.visitor(stage.director())));
        for (String file : List.of("/goals/progress.pdf" + then, "/goals/progress.xlsx" + then)) {
            assertThat(list).contains(file);
            assertThat(DownloadedText.of(
                            Answer.bytes(mvc, 200, get("/api" + file).with(as.person(stage.director())))))
                    .contains("Feria")
                    .doesNotContain("andina");
        }
        assertThat(differences()).isEmpty();
    }

    @Test
    void anUnfinishedActionTakesItsGoalsIntoTheNextYear() {
        String goal = add("1");
        UUID year = beginYear(2031);
        String link = "/api/goal-links/" + plan(year, "Feria");
        send(stage.director(), 200, link, Map.of("goals", List.of(goal)));
        jdbc.sql("UPDATE operation_year SET status = 'CLOSED', closed_at = begun_at WHERE id = ?")
                .param(year)
                .update();

        plan(beginYear(2032), "Feria");

        assertThat(titles(chair, "/api/goals/" + goal + "/progress")).containsExactly("Feria");
        send(stage.director(), 409, link, Map.of("goals", List.of()));
    }

    @Test
    void aRetiredGoalKeepsItsLinksButGetsNoNewOnes() {
        String goal = add("1");
        add("2");
        String link = "/api/goal-links/" + plan(beginYear(2031), "Feria");
        send(stage.director(), 200, link, Map.of("goals", List.of(goal)));
        send(chair, 200, "/api/goals/" + goal + "/retire", Map.of());

        assertThat(read(chair, link).findValuesAsString("id")).containsExactly(goal);
        assertThat(read(stage.director(), "/api/goals/progress").path("items"))
                .filteredOn(it -> !it.path("work").isEmpty())
                .singleElement()
                .matches(it -> it.path("goal").isNull());
        send(stage.director(), 200, link, Map.of("goals", List.of()));
        send(stage.director(), 422, link, Map.of("goals", List.of(goal)));
    }

    private UUID beginYear(int number) {
        jdbc.sql("UPDATE initiative SET status = 'OPERATING' WHERE id = ?")
                .param(stage.initiative())
                .update();
        UUID id = UUID.randomUUID();
        jdbc.sql(
                        "INSERT INTO operation_year (id, initiative, year, status, first_quarter, begun_at) VALUES (?, ?, ?, 'PLANNING', 1, past_change())")
                .params(id, stage.initiative(), number)
                .update();
        return id;
    }

    private UUID plan(UUID id, String name) {
        LocalDate day = LocalDate.of(2031, 6, 2);
        YearAction action =
                YearAction.planned(StrategicAxis.INNOVATION, name, "Informe", "Ana", day, day, false, null, null);
        return fixture.as(
                stage.director(),
                () -> fixture.inTransaction(() -> {
                    lifecycle.plan(id, "Crecer", List.of(action));
                    return action.id();
                }));
    }

    private List<Difference> differences() {
        return check.in(
                Set.of(AuditStream.SYSTEM, AuditStream.initiative(stage.initiative())), Set.of("goal", "goal-link"));
    }

    private String add(String code) {
        return send(chair, 201, "/api/goals", form(code)).path("id").asString();
    }

    private Map<String, String> form(String code) {
        return Map.of("code", prefix + code, "title", "Vender más", "source", "REGIONAL_STRATEGY");
    }

    private List<String> titles(UUID reader, String path) {
        return read(reader, path).requiredAt("/items/0/work").findValuesAsString("title");
    }

    private JsonNode read(UUID person, String path) {
        return json.readTree(Answer.of(mvc, 200, get(path).with(as.person(person))));
    }

    private JsonNode send(UUID person, int status, String path, Map<String, ?> data) {
        return json.readTree(Answer.of(
                mvc, status, post(path).with(as.person(person)), json.writeValueAsString(Map.of("data", data))));
    }
}
