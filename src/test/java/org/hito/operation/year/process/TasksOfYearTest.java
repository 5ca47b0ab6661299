package org.hito.operation.year.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.phase.CreationFixture;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.testing.HitoTest;
import org.hito.workflow.task.TaskRow;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Checks that the tasks for reports, reviews and plans name their period, both while open and long after. */
@HitoTest
class TasksOfYearTest {

    private static final String REPORT = "report-quarter";

    @Autowired
    YearTasks tasks;

    @Autowired
    CreationFixture fixture;

    @Autowired
    JdbcClient jdbc;

    @Test
    void aReportKeepsItsQuarter() {
        Stage stage = fixture.registered();
        UUID year = UUID.randomUUID();
        jdbc.sql(
                        "INSERT INTO operation_year (id, initiative, year, status, first_quarter, reported, goal, begun_at, approved_at)"
                                + " VALUES (?, ?, 2031, 'APPROVED', 2, 2, 'Vender juntos', past_change(), past_change())")
                .params(year, stage.initiative())
                .update();
        TaskRow planned = task(stage, year, "plan-year", TaskRow.State.DONE);
        TaskRow first = reported(stage, year, 7);
        TaskRow second = reported(stage, year, 10);
        TaskRow next = task(stage, year, REPORT, TaskRow.State.OPEN);

        assertThat(tasks.ofTasks(List.of(next, second, planned, first)))
                .isEqualTo(Map.of(
                        planned.id(), "2031",
                        first.id(), "Segundo trimestre de 2031",
                        second.id(), "Tercer trimestre de 2031",
                        next.id(), "Cuarto trimestre de 2031"));
    }

    private TaskRow reported(Stage stage, UUID year, int month) {
        TaskRow done = task(stage, year, REPORT, TaskRow.State.DONE);
        jdbc.sql(
                        "INSERT INTO inbox_entry (id, task, process, element, form, deployment, form_version, business_key,"
                                + " initiative, data, author, at)"
                                + " VALUES (?, ?, 'operating-year', 'UserTask_ReportQuarter', ?, '1', 1, ?, ?, '{}', ?, make_date(2031, ?, 5))")
                .params(
                        UUID.randomUUID(),
                        done.id(),
                        REPORT,
                        year.toString(),
                        stage.initiative(),
                        stage.director(),
                        month)
                .update();
        return done;
    }

    private static TaskRow task(Stage stage, UUID year, String form, TaskRow.State state) {
        String id = UUID.randomUUID().toString();
        return new TaskRow(
                id,
                "operating-year",
                "operating-year:1",
                id,
                year.toString(),
                "UserTask_" + form,
                form,
                stage.initiative(),
                null,
                null,
                null,
                Instant.EPOCH,
                null,
                state,
                false,
                null,
                null,
                TaskRow.Routing.STANDARD,
                null,
                "operating-year",
                null);
    }
}
