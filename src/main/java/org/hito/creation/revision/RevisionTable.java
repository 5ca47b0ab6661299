package org.hito.creation.revision;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores revisions of the strategy. Whoever changes one holds its initiative's lock, and callers check access. */
@Component
public class RevisionTable {

    private record OfInitiative(UUID initiative) {}

    private record Row(
            UUID id,
            UUID initiative,
            int number,
            String definition,
            String steps,
            RevisionStatus status,
            @Nullable UUID item,
            Instant openedAt,
            @Nullable Instant endedAt) {

        StrategyRevision revision() {
            return new StrategyRevision(
                    id, initiative, number, definition, List.of(steps.split(" ", -1)), status, item, openedAt, endedAt);
        }
    }

    private static final Rows<Row> ROW = Rows.of(Row.class);

    private final JdbcClient jdbc;

    RevisionTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Oldest first. */
    List<StrategyRevision> of(UUID initiative) {
        return RequestCache.read(
                new OfInitiative(initiative), () -> read("initiative = ? ORDER BY number", initiative));
    }

    public Optional<StrategyRevision> open(UUID initiative) {
        return of(initiative).stream().filter(it -> it.status().open()).findFirst();
    }

    /** The revision that was last submitted with this matter. */
    Optional<StrategyRevision> ofItem(UUID item) {
        return read("item = ?", item).stream().findFirst();
    }

    void put(StrategyRevision revision) {
        jdbc.sql("""
                INSERT INTO creation_revision (id, initiative, number, definition, steps, status, item, opened_at, ended_at)
                VALUES (:id, :initiative, :number, :definition, :steps, :status, :item, :openedAt, :endedAt)
                ON CONFLICT (id) DO UPDATE
                SET steps = excluded.steps, status = excluded.status, item = excluded.item, ended_at = excluded.ended_at
                """)
                .param("id", revision.id())
                .param("initiative", revision.initiative())
                .param("number", revision.number())
                .param("definition", revision.definition())
                .param("steps", storedSteps(revision))
                .param("status", revision.status().name())
                .param("item", revision.item())
                .param("openedAt", Timestamp.from(revision.openedAt()))
                .param("endedAt", revision.endedAt() == null ? null : Timestamp.from(revision.endedAt()))
                .update();
    }

    static String storedSteps(StrategyRevision revision) {
        return String.join(" ", revision.steps());
    }

    private List<StrategyRevision> read(String condition, UUID id) {
        return jdbc.sql("SELECT * FROM creation_revision WHERE " + condition).param(id).query(ROW).list().stream()
                .map(Row::revision)
                .toList();
    }
}
