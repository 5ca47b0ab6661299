package org.hito.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.identity.People;
import org.hito.initiative.document.UploadDocument;
import org.hito.platform.ActingUser;
import org.hito.platform.CurrentUser;
import org.hito.testing.AtDepth;
import org.hito.testing.DemoTest;
import org.hito.testing.Depth;
import org.hito.testing.OwnContext;
import org.hito.testing.Pdfs;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.FormRoles;
import org.hito.workflow.task.MyTasks;
import org.hito.workflow.task.MyTasks.TaskView;
import org.hito.workflow.task.form.CompleteTask;
import org.hito.workflow.task.form.HandleTask;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Counts the SQL round trips of completing a task and of casting a ballot. The limits are exact, so one more round trip
 * fails the test.
 */
@DemoTest
@AtDepth(Depth.THOROUGH)
@Import(RoundTrips.class)
@OwnContext("counts round trips in the data source")
class TaskRoundTripsIT {

    /** The round trips of the stock engine with full history and two variables. */
    private static final int STOCK_COMPLETE = 26;

    @Autowired
    CompleteTask complete;

    @Autowired
    HandleTask handle;

    @Autowired
    MyTasks tasks;

    @Autowired
    UploadDocument upload;

    @Autowired
    People people;

    @Autowired
    CurrentUser currentUser;

    @Autowired
    JdbcTemplate jdbc;

    @Autowired
    JsonMapper json;

    @Autowired
    DeployedForms forms;

    @Autowired
    FormRoles roles;

    @Test
    void completionOfATask() {
        UUID initiative = initiative("Turismo de Negocios, Ferias y Convenciones");
        as("director", () -> {
            String document =
                    upload.execute(initiative, "soporte.pdf", Pdfs.blank()).id().toString();
            List<String> first = trips(initiative, criticalActivities(document));
            System.out.printf(
                    "round trips: complete %d, stock engine %d, ratio %.2f%n",
                    first.size(), STOCK_COMPLETE, first.size() / (double) STOCK_COMPLETE);
            assertThat(first).hasSizeLessThanOrEqualTo(COMPLETE);
        });
    }

    @Test
    void aBallotThatDoesNotEndTheRound() {
        UUID initiative = initiative("Construcción");
        as("council4", () -> {
            TaskView task =
                    tasks.page(initiative, MyTasks.Scope.BOTH, null, 1).items().get(0);
            ObjectNode ballot = json.createObjectNode().put("vote", "APPROVE");
            complete.execute(warm(task), ballot);
        });
        as("council5", () -> {
            TaskView task =
                    tasks.page(initiative, MyTasks.Scope.BOTH, null, 1).items().get(0);
            ObjectNode ballot = json.createObjectNode().put("vote", "REJECT").put("grounds", "Faltan datos de costos.");
            List<String> trips = RoundTrips.of(() -> complete.execute(task.id(), ballot));
            System.out.printf("round trips: ballot %d%n", trips.size());
            assertThat(trips).hasSizeLessThanOrEqualTo(BALLOT);
        });
    }

    /** The current counts. If you raise one, explain why in the commit and update src/docs/reference/measures.md. */
    private static final int COMPLETE = 23;

    private static final int BALLOT = 30;

    private List<String> trips(UUID initiative, ObjectNode data) {
        TaskView task = tasks.page(initiative, MyTasks.Scope.BOTH, null, 25).items().stream()
                .filter(it -> "identify-critical-activities".equals(it.form()))
                .findFirst()
                .orElseThrow();
        warm(task);
        // the next task's form and the release's reviews are read too, but only once after a start
        jdbc.query(
                "SELECT deployment_id_, key_ FROM act_re_camformdef",
                (row, number) -> forms.in(row.getString(1), row.getString(2)));
        roles.hasReviews(
                jdbc.queryForObject("SELECT process_definition FROM inbox_task WHERE id = ?", String.class, task.id()));
        return RoundTrips.of(() -> complete.execute(task.id(), data));
    }

    /** Reads the form once, so that it is not parsed while counting. */
    private String warm(TaskView task) {
        handle.form(task.id());
        return task.id();
    }

    private ObjectNode criticalActivities(String document) {
        return (ObjectNode) json.valueToTree(Map.of(
                "activities",
                List.of(Map.of(
                        "activity", "Diseño",
                        "chainLink", "FINAL_GOODS",
                        "criticality", "HIGH",
                        "performance", "LOW",
                        "why", "Decide el margen")),
                "participants",
                List.of(Map.of("name", "Ana", "firm", "Firma", "position", "Gerente")),
                "method",
                "WORKSHOP",
                "workedOn",
                "2026-01-15",
                "evidence",
                List.of(document)));
    }

    private UUID initiative(String name) {
        return jdbc.queryForObject("SELECT id FROM initiative WHERE name = ?", UUID.class, name);
    }

    private void as(String username, Runnable work) {
        currentUser.as(
                ActingUser.person(people.findByUsername(username).orElseThrow().id()), () -> {
                    work.run();
                    return null;
                });
    }
}
