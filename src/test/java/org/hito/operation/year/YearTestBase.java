package org.hito.operation.year;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.audit.AuditStream;
import org.hito.audit.RecordCheck;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.operation.year.document.YearDocumentRecords;
import org.hito.platform.MovableClock;
import org.hito.testing.Answer;
import org.hito.testing.As;
import org.hito.testing.TestClock;
import org.hito.workflow.task.MyTasks;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.MockMvc;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The base class of tests on an initiative whose plan for this year is approved: Feria for 60 million, Misión for 40, and Boletín without a cost. */
abstract class YearTestBase {

    static final JsonMapper JSON = JsonMapper.shared();
    static final Map<String, String> GROUNDS = Map.of("grounds", "Cambió el mercado");

    @Autowired
    MockMvc mvc;

    @Autowired
    As as;

    @Autowired
    CreationFixture creation;

    @Autowired
    MovableClock clock;

    @Autowired
    RecordCheck records;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    ApplicationContext context;

    Stage stage;
    String home;
    int year;

    /** The year is the next one, so that the clock never goes back. */
    @BeforeEach
    void approvePlan() {
        year = clock.instant().atZone(TestClock.ZONE).getYear() + 1;
        moveTo(LocalDate.of(year, 7, 1));
        stage = creation.registered();
        home = "/initiatives/" + stage.initiative();
        for (int milestone = 0; milestone < 4; milestone++) {
            creation.completeAllSteps(stage);
            creation.council(stage, Vote.APPROVE);
        }
        plan(action("Feria", year, 60), action("Misión", year, 40), action("Boletín", year, 0));
        creation.council(stage, Vote.APPROVE);
    }

    @AfterEach
    void recordsMatchTheAuditLog() {
        assertThat(records.in(
                        Set.of(AuditStream.initiative(stage.initiative())),
                        Set.of("operation-year", PlanActionAudit.KIND, YearDocumentRecords.PAPER, "todo")))
                .isEmpty();
    }

    void plan(Object... actions) {
        creation.workOn(stage, "plan-year", data -> data.set("actions", JSON.valueToTree(actions)));
    }

    static Map<String, Object> action(String name, int year, int millions) {
        return Map.of(
                "name",
                name,
                "axis",
                "INNOVATION",
                "deliverable",
                "Informe de " + name,
                "owner",
                "Ana",
                "start",
                year + "-07-01",
                "end",
                year + "-12-15",
                "money",
                millions * 1_000_000L);
    }

    void moveTo(LocalDate day) {
        clock.moveTo(day.atTime(9, 0).atZone(TestClock.ZONE).toInstant());
    }

    /** Reports the remaining quarters, and submits the annual report. */
    void reportYear() {
        for (String form : List.of("report-quarter", "review-factors", "evaluate-year", "report-year")) {
            while (task(form).isPresent()) {
                creation.work(stage, task(form).orElseThrow(), data -> {});
            }
        }
    }

    /** A task of this year. Next year may have one with the same form. */
    Optional<MyTasks.TaskView> task(String form) {
        List<String> ids = jdbc.sql(
                        "SELECT t.id FROM inbox_task t JOIN operation_year y ON y.id::text = t.business_key WHERE y.initiative = ? AND y.year = ? AND t.form = ?")
                .params(stage.initiative(), year, form)
                .query(String.class)
                .list();
        return creation.open(stage).stream().filter(it -> ids.contains(it.id())).findFirst();
    }

    /** A pledge of this many millions to the initiative. */
    String pledge(int millions, LocalDate due) {
        Map<String, Object> data = Map.of(
                "initiative",
                stage.initiative(),
                "project",
                "INITIATIVE",
                "contributor",
                "Alcaldía " + stage.initiative(),
                "source",
                "LOCAL",
                "form",
                "CASH",
                "amount",
                millions * 1_000_000L,
                "currency",
                "COP",
                "due",
                due,
                "purpose",
                "Convenio");
        return send(201, "/contributions", Map.of("data", data)).path("id").asString();
    }

    /** @param kind {@code receipts} or {@code spendings} */
    JsonNode move(String pledge, String kind, int millions, LocalDate day, Map<String, Object> more) {
        Map<String, Object> data =
                new HashMap<>(Map.of("day", day, "amount", millions * 1_000_000L, "concept", "Giro"));
        data.putAll(more);
        return send(200, "/contributions/" + pledge + "/" + kind, Map.of("data", data));
    }

    String actionId(int row) {
        return year(year).at("/actions/" + row + "/id").asString();
    }

    JsonNode year(int number) {
        return read(home + "/years/" + number);
    }

    /** Each year's distance from this one, with its status. */
    List<String> statuses() {
        return read(home + "/years")
                .path("items")
                .valueStream()
                .map(it -> (it.path("year").asInt() - year) + " "
                        + it.path("status").asString())
                .toList();
    }

    List<String> openTodos() {
        return jdbc.sql("SELECT title || ' ' || details FROM inbox_todo WHERE initiative = ? AND NOT done")
                .param(stage.initiative())
                .query(String.class)
                .list();
    }

    JsonNode read(String path) {
        return JSON.readTree(Answer.of(mvc, 200, get("/api" + path).with(as.person(stage.director()))));
    }

    JsonNode send(int status, String path, Object body) {
        return JSON.readTree(Answer.of(
                mvc, status, post("/api" + path).with(as.person(stage.director())), JSON.writeValueAsString(body)));
    }

    String page(String path) {
        return Answer.of(mvc, 200, get(path).accept("text/html").with(as.visitor(stage.director())));
    }
}
