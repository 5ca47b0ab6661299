package org.hito.modelling.migration;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.workflow.migration.MigrationChange;
import org.hito.workflow.migration.SkippedSteps;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores bulk migrations of initiatives to the active model release, so that they continue after a restart. Each is
 * identified by the release that the initiatives leave.
 */
@Component
public class BulkMigrationQueue {

    /** An item that waits, with the settings of its run. */
    record Job(
            UUID run,
            UUID initiative,
            BulkMigrationItem.State state,
            List<MigrationChange> changes,
            int failures,
            UUID target,
            UUID person,
            String language,
            SkippedSteps skipped,
            String grounds) {}

    private record ProgressOf(UUID source) {}

    private static final String FROM = " FROM modelling_bulk_item i JOIN modelling_bulk_run r ON r.id = i.run ";

    private final JdbcClient jdbc;
    private final JsonMapper json;

    BulkMigrationQueue(JdbcClient jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    public BulkMigrationProgress progress(UUID source) {
        return RequestCache.read(
                new ProgressOf(source),
                () -> jdbc.sql("""
                        SELECT count(*) FILTER (WHERE state = 'PENDING')::int AS pending, count(*) FILTER (WHERE state = 'READY')::int AS ready,
                          count(*) FILTER (WHERE state = 'QUEUED')::int AS queued, count(*) FILTER (WHERE state = 'MIGRATED')::int AS migrated,
                          count(*) FILTER (WHERE state = 'BLOCKED')::int AS blocked
                        """ + FROM + "WHERE r.source = ?")
                        .param(source)
                        .query(Rows.of(BulkMigrationProgress.class))
                        .single());
    }

    /** Blocked initiatives first, then by name. */
    public PageOf<BulkMigrationItem> items(UUID source, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 3);
        List<BulkMigrationItem> rows = jdbc.sql("SELECT i.initiative, n.name, i.state, i.changes" + FROM + """
                        JOIN initiative_view n ON n.id = i.initiative
                        WHERE r.source = ? AND (i.state <> 'BLOCKED', n.name, n.id::text) > (? <> 'BLOCKED', ?, ?)
                        ORDER BY i.state <> 'BLOCKED', n.name, n.id::text LIMIT ?
                        """)
                .param(source)
                .params(
                        cursor == null
                                ? List.of("BLOCKED", "", "")
                                : List.of(cursor.part(0), cursor.part(1), cursor.part(2)))
                .param(limit + 1)
                .query(Rows.of(BulkMigrationItem.class))
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.state(), it.name(), it.initiative()));
    }

    void queueRehearsals(UUID source, UUID target, Set<UUID> initiatives, UUID person, Locale language) {
        UUID run = UUID.randomUUID();
        jdbc.sql("DELETE FROM modelling_bulk_run WHERE source = ?")
                .param(source)
                .update();
        jdbc.sql("INSERT INTO modelling_bulk_run (id, source, target, person, language) VALUES (?, ?, ?, ?, ?)")
                .params(run, source, target, person, language.toLanguageTag())
                .update();
        jdbc.sql(
                        "INSERT INTO modelling_bulk_item (run, initiative) SELECT ?, id FROM initiative_view WHERE id = ANY (?)")
                .params(run, initiatives.toArray(UUID[]::new))
                .update();
    }

    /** @return how many initiatives were ready for this target */
    int queueMigrations(UUID source, UUID target, SkippedSteps skipped, String grounds, UUID person) {
        return jdbc.sql("""
                        WITH started AS (UPDATE modelling_bulk_run SET skipped = ?, grounds = ?, person = ? WHERE source = ? AND target = ? RETURNING id)
                        UPDATE modelling_bulk_item SET state = 'QUEUED', failures = 0 FROM started WHERE run = started.id AND state = 'READY'
                        """)
                .params(skipped.name(), grounds, person, source, target)
                .update();
    }

    Optional<Job> next() {
        return jdbc.sql("SELECT *" + FROM
                        + "WHERE i.state IN ('PENDING', 'QUEUED') ORDER BY i.failures, i.initiative LIMIT 1")
                .query(Rows.of(Job.class))
                .optional();
    }

    /** False if another instance of Hito has finished the job. */
    boolean finish(Job job, BulkMigrationItem.State state, List<MigrationChange> changes) {
        return jdbc.sql(
                                "UPDATE modelling_bulk_item SET state = ?, changes = ? WHERE run = ? AND initiative = ? AND state = ?")
                        .params(
                                state.name(),
                                json.writeValueAsString(changes),
                                job.run,
                                job.initiative,
                                job.state.name())
                        .update()
                == 1;
    }

    void retryLater(Job job) {
        jdbc.sql("UPDATE modelling_bulk_item SET failures = failures + 1 WHERE run = ? AND initiative = ?")
                .params(job.run, job.initiative)
                .update();
    }
}
