package org.hito.modelling.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hito.council.rule.Vote;
import org.hito.creation.phase.CreationFixture.Stage;
import org.hito.initiative.Phase;
import org.hito.modelling.release.ModelRelease;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.PausedJobs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * Checks that a bulk migration of initiatives to a new model release has the result of its dry run, even if the
 * database connection is killed midway.
 */
@AtDepth(Depth.CI)
class BulkMigrationIT extends MigrationTestBase {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @Autowired
    DataSource database;

    @Autowired
    BulkMigrationQueue queue;

    private Future<?> worker;

    @BeforeEach
    void startWorker(@Autowired PausedJobs jobs) {
        worker = jobs.resume("BulkMigrationWorker.drain");
    }

    @AfterEach
    void stopWorker() {
        worker.cancel(false);
    }

    @Test
    void theResultMatchesTheRehearsalAfterAKilledConnection() throws SQLException {
        ModelRelease source = activate(
                phase().replace("Valorar el entorno", "Estudiar el entorno").files());
        List<Stage> early = several(Depth.of(3, 24), "formulate-hypothesis");
        List<Stage> late = several(Depth.of(5, 20), "assess-environment");
        List<Stage> voting = several(Depth.of(2, 6), "submit-milestone");
        voting.forEach(creation::work);
        int total = early.size() + late.size() + voting.size();
        List<Stage> held = List.of(early.get(0), early.get(1), late.get(0), late.get(1), voting.get(0));
        held.forEach(it -> command(it, "hold"));
        Stage movesOn = at("formulate-hypothesis");
        activate(withReview().files());
        UUID admin = creation.person("admin", "ADMINISTRATOR");
        String bulk = source.path() + "/migration";
        Map<String, String> request = Map.of("grounds", GROUNDS, "skipped", "CATCH_UP");

        call(admin, 409, bulk, request);
        call(movesOn.director(), 403, bulk + "/rehearsal", Map.of());
        call(admin, 202, bulk + "/rehearsal", Map.of());
        assertThat(finished(source)).isEqualTo(new BulkMigrationProgress(0, total + 1, 0, 0, 0));
        assertThat(read(admin, bulk)).contains("Migrar " + (total + 1) + " iniciativas", "Revisión jurídica");
        Map<String, List<String>> rehearsed = JSON.readTree(read(admin, "/api" + bulk + "?limit=100"))
                .path("items")
                .valueStream()
                .collect(Collectors.toMap(it -> it.path("initiative").asString(), MigrationTestBase::changes));
        creation.work(movesOn);

        int before = Depth.of(1, 10);
        Stage victim = late.stream()
                .filter(it -> !held.contains(it))
                .sorted(Comparator.comparing(it -> it.initiative().toString()))
                .toList()
                .get(before);
        List<String> untouched = state(victim);
        try (Connection blocker = database.getConnection();
                Statement sql = blocker.createStatement()) {
            // The task row is updated after the engine has migrated the instance, so the worker stops with half of the
            // work done.
            blocker.setAutoCommit(false);
            sql.execute("SELECT 1 FROM inbox_task WHERE initiative = '%s' FOR UPDATE".formatted(victim.initiative()));
            call(admin, 202, bulk, request);
            await().atMost(PATIENCE)
                    .until(() -> sql.executeQuery(
                                    "SELECT pg_terminate_backend(pid) FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))")
                            .next());
            assertThat(queue.progress(source.id()).migrated()).isBetween(before, total - 1);
            assertThat(state(victim)).isEqualTo(untouched);
            assertThat(read(admin, bulk)).contains("Migración en curso");
            blocker.rollback();
        }

        assertThat(finished(source)).isEqualTo(new BulkMigrationProgress(0, 0, 0, total, 1));
        assertThat(read(admin, bulk)).contains("cambió desde el simulacro", "Hay una iniciativa por migrar");
        for (Stage stage : held) {
            assertThat(creation.openSteps(stage)).isEmpty();
            command(stage, "resume");
        }
        verify(early, rehearsed, List.of(), "formulate-hypothesis");
        verify(
                late,
                rehearsed,
                List.of("STEP_SKIPPED Task_review", "TASK_RENAMED " + SECOND),
                "assess-environment",
                "review");
        verify(voting, rehearsed, List.of("VOTE_UNCHANGED council-approval"));
        for (Stage stage : voting) {
            creation.council(stage, Vote.APPROVE);
            assertThat(creation.initiative(stage).phase()).isEqualTo(Phase.STRATEGY);
        }
    }

    private List<Stage> several(int count, String step) {
        return Stream.generate(() -> at(step)).limit(count).toList();
    }

    private BulkMigrationProgress finished(ModelRelease source) {
        return await().atMost(PATIENCE).until(() -> queue.progress(source.id()), it -> it.waiting() == 0);
    }

    private void verify(
            List<Stage> stages, Map<String, List<String>> rehearsed, List<String> changes, String... tasks) {
        for (Stage stage : stages) {
            assertThat(rehearsed.get(stage.initiative().toString())).isEqualTo(changes);
            assertThat(creation.openSteps(stage)).containsExactlyInAnyOrder(tasks);
            assertThat(creation.auditEvents(stage)).containsOnlyOnce("initiative.migrated");
        }
    }
}
