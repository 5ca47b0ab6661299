package org.hito.audit;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists the restores from a backup and the unclean shutdowns in the audit log. Neither can happen while Hito runs, so both
 * are read only once.
 */
@Component
public class Restorations {

    private static final Duration NEWS = Duration.ofDays(30);

    private final JdbcTemplate jdbc;
    private final JsonMapper json;
    private final Clock clock;
    private volatile @Nullable List<Restoration> all;
    private volatile @Nullable List<UncleanShutdown> stops;

    Restorations(JdbcTemplate jdbc, JsonMapper json, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
        this.json = json;
    }

    /**
     * @param backup when the backup was made
     * @param checkpoint the number of the backup's last checkpoint
     * @param lost the number of later entries that checkpoints had covered; null if unknown
     */
    public record Restoration(
            Instant at,
            Instant backup,
            long checkpoint,
            @Nullable Long lost) {}

    /**
     * A shutdown without a final checkpoint.
     *
     * @param at when Hito started again
     * @param since the time of the last checkpoint before it; later entries could have been removed without a trace
     */
    public record UncleanShutdown(Instant at, Instant since, long checkpoint) {}

    /** The unclean shutdowns of the last 30 days, newest first. */
    public List<UncleanShutdown> stops() {
        List<UncleanShutdown> known = stops;
        if (known == null) {
            known = jdbc.query(
                    """
                    SELECT e.at, v.data FROM audit_entry e JOIN audit_value v USING (stream, seq)
                    WHERE e.stream = 'system' AND e.event = 'audit.stopped-suddenly' AND e.at > ? ORDER BY e.seq DESC
                    """,
                    (row, n) -> stop(row.getTimestamp(1).toInstant(), json.readTree(row.getString(2))),
                    Timestamp.from(clock.instant().minus(NEWS)));
            stops = known;
        }
        return known;
    }

    private static UncleanShutdown stop(Instant at, JsonNode data) {
        return new UncleanShutdown(
                at,
                Instant.parse(data.path("since").asString()),
                data.path("checkpoint").asLong());
    }

    /** The restores of the last 30 days. */
    public List<Restoration> recent() {
        Instant since = clock.instant().minus(NEWS);
        return all().stream().filter(it -> it.at().isAfter(since)).toList();
    }

    /** Newest first. */
    public List<Restoration> all() {
        List<Restoration> known = all;
        if (known == null) {
            known = jdbc.query("""
                    SELECT e.at, v.data FROM audit_entry e JOIN audit_value v USING (stream, seq)
                    WHERE e.stream = 'system' AND e.event LIKE 'audit.restored%' ORDER BY e.seq DESC
                    """, (row, n) -> of(row.getTimestamp(1).toInstant(), json.readTree(row.getString(2))));
            all = known;
        }
        return known;
    }

    private static Restoration of(Instant at, JsonNode data) {
        return new Restoration(
                at,
                Instant.parse(data.path("backup").asString()),
                data.path("checkpoint").asLong(),
                data.has("lostEntries") ? data.path("lostEntries").asLong() : null);
    }
}
