package org.hito.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.camunda.bpm.engine.ManagementService;
import org.camunda.bpm.engine.RuntimeService;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

/**
 * Tests upgrading from the data that Hito 0.1.0 wrote; see {@code released/a10608f/README.md}. Several tests change
 * the initiative "Textil", so they run last, in a declared order.
 */
@TestMethodOrder(OrderAnnotation.class)
@AtDepth(Depth.THOROUGH)
class FormatOneIT extends ReleasedData {

    private static final String COMMIT = "a10608f";
    private static final String WRITTEN = "2026-12-18T17:00:00Z";
    private static final List<String> TASKS_OUTSIDE_THE_PHASES =
            List.of("decide-enrolment", "declare-primary-identity", "verify-condition");

    @Autowired
    ManagementService management;

    @Autowired
    RuntimeService runtime;

    @DynamicPropertySource
    static void open(DynamicPropertyRegistry settings) throws IOException, SQLException {
        ReleasedFolder.of(COMMIT).open(settings, WRITTEN);
    }

    @Override
    String commit() {
        return COMMIT;
    }

    /** The 27 of that release, and three founding tasks that the upgrade opens for operating initiatives. */
    @Override
    int kindsOfOpenTasks() {
        return 30;
    }

    /**
     * Signing minutes creates a checkpoint. It is the third if the two old ones are found and were signed with the folder's
     * key.
     */
    @Test
    void auditLogMatchesTheOldCheckpointsAndNewOnesContinueThem() {
        people.assertAuditLogIntact();
        String minutes = "/api/minutes/"
                + client.get("chair", "/api/minutes?status=DRAFT")
                        .must(200)
                        .body()
                        .at("/items/0/id")
                        .asString();
        Map<String, String> signature = Map.of("password", "hito-demo", "statement", "Dice lo que pasó.");

        client.post("chair", minutes + "/approve", Map.of()).must(200);
        client.post("chair", minutes + "/signatures", signature).must(200);
        client.post("secretary", minutes + "/signatures", signature).must(200);

        assertThat(client.get("chair", minutes)
                        .must(200)
                        .body()
                        .path("checkpoint")
                        .asString())
                .as("continues the two of that time")
                .matches("[3-9] .*");
        people.assertAuditLogIntact();
    }

    @Test
    @Order(Order.DEFAULT + 2)
    void operatingInitiativesStartTheirYearAutomaticallyAfterTheUpgrade() {
        List<String> operating = client.get("director", "/api/initiatives?status=OPERATING&limit=100")
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .map(it -> it.path("id").asString())
                .toList();
        assertThat(operating).isNotEmpty().allSatisfy(id -> {
            assertThat(people.years(id)).singleElement().satisfies(year -> {
                assertThat(year.path("year").asInt()).isEqualTo(2026);
                assertThat(year.path("status").asString()).isEqualTo("PLANNING");
            });
        });
        assertThat(Depth.sample(operating, 1)).isNotEmpty().allSatisfy(id -> {
            people.work(
                    id,
                    FormatOneIT::belongsToTheYear,
                    () -> people.years(id).get(0).path("status").asString().equals("APPROVED"));
            anActionEndsLaterJustAsShownBefore(
                    "/api/initiatives/" + id + "/years/2026/actions/",
                    people.years(id).get(0).path("actions").get(0));
        });
    }

    /** Other tests complete the tasks of projects and those outside the phases. */
    private static boolean belongsToTheYear(JsonNode task) {
        String definition = task.path("definition").asString();
        return !task.path("project").isObject() && !TASKS_OUTSIDE_THE_PHASES.contains(definition);
    }

    private void anActionEndsLaterJustAsShownBefore(String actions, JsonNode action) {
        String path = actions + action.path("id").asString();
        Map<String, Object> late = Map.of("progress", 50, "end", "2027-02-01", "grounds", "Faltó el proveedor");

        JsonNode moves = client.post("professional", path + "/preview", late)
                .must(200)
                .body()
                .path("moves");
        JsonNode told = client.post("professional", path, late).must(200).body().at("/actions/0");

        assertThat(moves).singleElement().satisfies(move -> {
            assertThat(move.path("from")).isEqualTo(action.path("end"));
            assertThat(move.path("to")).isEqualTo(told.path("end"));
        });
        assertThat(told.path("status").asString()).isEqualTo("UNDER_WAY");
        client.post("chair", path, late).must(403);
        client.post("director", path, Map.of("progress", 101)).must(422);
    }

    @Test
    @Order(Order.DEFAULT + 5)
    void openSessionsCanBeCompletedAfterTheUpgrade() {
        people.work(
                "",
                it -> it.path("initiative").isNull(),
                () -> client.get("chair", "/api/sessions?limit=100")
                        .must(200)
                        .body()
                        .path("items")
                        .valueStream()
                        .allMatch(it -> it.path("status").asString().equals("CLOSED")));
    }

    @ParameterizedTest
    @FieldSource("TASKS_OUTSIDE_THE_PHASES")
    @Order(Order.DEFAULT + 4)
    void openTasksOutsideThePhasesCanBeCompletedAfterTheUpgrade(String definition) {
        String person = definition.equals("verify-condition") ? "chair" : "director";
        Predicate<JsonNode> asked = it -> it.path("definition").asString().equals(definition);
        JsonNode task = people.tasks(person, asked).get(0);

        player.complete(person, task.path("initiative").path("id").asString(), task, Map.of());

        assertThat(people.tasks(person, it -> it.path("id").equals(task.path("id"))))
                .isEmpty();
    }

    @Test
    @Order(Order.DEFAULT + 3)
    void aRoundThatRunsOutOfTimeIsFollowedByAnother() {
        JsonNode project = project("Ante el Consejo Promotor");
        int decisions = decisions(project);
        String initiative = project.path("initiative").asString();
        List<JsonNode> rounds = roundsOn(project);
        assertThat(rounds).hasSize(1);

        itsTimeIsOver(rounds.get(0).path("item").path("id").asString(), "BoundaryEvent_RoundDeadline");

        assertThat(roundsOn(project)).hasSize(2);
        people.work(
                initiative,
                it -> it.path("project").path("id").equals(project.path("id")),
                () -> decisions(project) > decisions);
    }

    private List<JsonNode> roundsOn(JsonNode project) {
        return client.get(
                        "chair",
                        "/api/rounds?limit=100&initiative="
                                + project.path("initiative").asString())
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("item")
                        .path("title")
                        .asString()
                        .contains(project.path("name").asString()))
                .toList();
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void aConditionThatIsNotMetInTimeLapses() {
        String initiative = people.initiative("Textil");
        String condition = client.get("director", "/api/conditions?initiative=" + initiative)
                .must(200)
                .body()
                .path("items")
                .valueStream()
                .filter(it -> it.path("status").asString().equals("OPEN"))
                .map(it -> it.path("id").asString())
                .findFirst()
                .orElseThrow();

        itsTimeIsOver(condition, "BoundaryEvent_DueDatePassed");

        assertThat(client.get("director", "/api/conditions/" + condition)
                        .must(200)
                        .body()
                        .path("status")
                        .asString())
                .isEqualTo("LAPSED");
        assertThat(player.tasks("council1", initiative))
                .as("its milestone is before the council again")
                .anyMatch(it -> !it.path("project").isObject());
    }

    /** Fires the timer a year later, when its date has passed. */
    private void itsTimeIsOver(String businessKey, String timer) {
        clock.advance(Duration.ofDays(365));
        String instance = runtime.createProcessInstanceQuery()
                .processInstanceBusinessKey(businessKey)
                .singleResult()
                .getId();
        management.executeJob(management
                .createJobQuery()
                .processInstanceId(instance)
                .activityId(timer)
                .singleResult()
                .getId());
        clock.moveTo(Instant.parse(WRITTEN));
    }
}
