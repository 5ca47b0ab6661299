package org.hito.modelling.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.Difference;
import org.hito.audit.RecordCheck;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.Answer;
import org.hito.testing.ChangedProcess;
import org.hito.testing.ReleaseTestBase;
import org.hito.workflow.history.HistoryCheck;
import org.junit.jupiter.api.AfterEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the migration API, and checks after each test that its initiatives raise no tamper alarm. */
abstract class MigrationTestBase extends ReleaseTestBase {

    static final JsonMapper JSON = JsonMapper.shared();
    static final String FIRST = "UserTask_FormulateHypothesis";
    static final String SECOND = "UserTask_AssessEnvironment";
    static final String DIRECTOR = "camunda:candidateGroups=\"director\"";
    static final String GROUNDS = "Lo pidió la Cámara";

    @Autowired
    JdbcClient jdbc;

    @Autowired
    RecordCheck records;

    @Autowired
    HistoryCheck history;

    private final List<String> initiatives = new ArrayList<>();

    @AfterEach
    void noTamperAlarm() {
        assertThat(history.of(initiatives, List.of())).isEmpty();
        assertThat(differences()).isEmpty();
    }

    List<Difference> differences() {
        return records.in(Set.of(), Set.of("instance-migration", "step-waiver"));
    }

    static ChangedProcess phase() {
        return new ChangedProcess("creation/phase-mobilisation");
    }

    /** Phase I with a new second step. */
    static ChangedProcess withReview() {
        return phase().step(FIRST, "review", DIRECTOR);
    }

    Stage at(String step) {
        Stage stage = creation.registered();
        initiatives.add(stage.initiative().toString());
        creation.workUntil(stage, step);
        return stage;
    }

    static String path(Stage stage) {
        return "/initiatives/" + stage.initiative();
    }

    JsonNode rehearse(Stage stage) {
        return call(
                stage.director(),
                200,
                path(stage) + "/migration/rehearsal",
                Map.of("release", releases.active().id()));
    }

    Map<String, Object> request(String skipped) {
        return new HashMap<>(Map.of("release", releases.active().id(), "grounds", GROUNDS, "skipped", skipped));
    }

    /** Rehearses and migrates, and returns the changes, which must be the same. */
    List<String> migrate(Stage stage, String skipped) {
        List<String> before = state(stage);
        JsonNode rehearsal = rehearse(stage);
        assertThat(state(stage)).isEqualTo(before);
        assertThat(call(stage.director(), 200, path(stage) + "/migration", request(skipped)))
                .isEqualTo(rehearsal);
        return changes(rehearsal);
    }

    static List<String> changes(JsonNode report) {
        return report.path("changes")
                .valueStream()
                .map(it -> it.path("kind").asString() + " " + it.path("element").asString())
                .filter(it -> !it.startsWith("PROCESS_MIGRATED"))
                .toList();
    }

    /** The rows of its tasks and instances. */
    List<String> state(Stage stage) {
        return jdbc.sql(
                        "SELECT t::text FROM inbox_task t WHERE initiative = ? UNION SELECT p::text FROM engine_process p WHERE about = ? ORDER BY 1")
                .params(stage.initiative(), stage.initiative().toString())
                .query(String.class)
                .list();
    }

    void command(Stage stage, String name) {
        call(stage.director(), 200, path(stage) + "/" + name, Map.of("grounds", GROUNDS));
    }

    JsonNode call(UUID person, int status, String path, Map<String, ?> body) {
        return JSON.readTree(
                Answer.of(mvc, status, post("/api" + path).with(as.person(person)), JSON.writeValueAsString(body)));
    }

    String read(UUID person, String path) {
        return Answer.of(mvc, 200, get(path).with(path.startsWith("/api") ? as.person(person) : as.visitor(person)));
    }

    String taskPage(Stage stage, String step) {
        return creation.open(stage).stream()
                .filter(it -> it.definition().equals(step))
                .map(it -> read(stage.director(), "/tasks/" + it.id()))
                .findFirst()
                .orElseThrow();
    }
}
