package org.hito.admin.retention;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.hito.identity.People;
import org.hito.identity.erasure.CleanupLog;
import org.hito.identity.erasure.CleanupLog.LastCleanup;
import org.hito.identity.erasure.MailRetention;
import org.hito.identity.erasure.StorageCategory;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reports the database space used by each kind of data, and its last automatic cleanup. */
@Component
public class StorageUsage {

    /**
     * @param bytes including indexes and reusable free space
     * @param days the age in days at which the data are removed automatically, or null for never
     * @param gone the last cleanup, or null if there was none
     */
    @Schema(name = "Stored")
    public record Usage(
            StorageCategory kind,
            long bytes,
            @Nullable Long days,
            @Nullable LastCleanup gone) {}

    private final JdbcClient jdbc;
    private final CleanupLog cleanupLog;
    private final MailRetention mails;
    private final StepHistoryCompactor steps;
    private final People people;

    StorageUsage(
            JdbcClient jdbc, CleanupLog cleanupLog, MailRetention mails, StepHistoryCompactor steps, People people) {
        this.jdbc = jdbc;
        this.cleanupLog = cleanupLog;
        this.mails = mails;
        this.steps = steps;
        this.people = people;
    }

    public List<Usage> all() {
        people.oversight().require();
        Map<StorageCategory, Long> bytes = new EnumMap<>(StorageCategory.class);
        jdbc.sql("""
                        SELECT CASE WHEN relnamespace = 'hito_was'::regnamespace THEN 'hito_was.' ELSE 'public.' END || relname AS name,
                          pg_total_relation_size(oid) AS bytes
                        FROM pg_class WHERE relkind = 'r' AND relnamespace IN (current_schema()::regnamespace, 'hito_was'::regnamespace)
                        """).query(row -> {
            bytes.merge(StorageCategory.of(row.getString("name")), row.getLong("bytes"), Long::sum);
        });
        Map<StorageCategory, LastCleanup> last = cleanupLog.last();
        return Arrays.stream(StorageCategory.values())
                .map(it -> new Usage(it, bytes.getOrDefault(it, 0L), days(it), last.get(it)))
                .toList();
    }

    private @Nullable Long days(StorageCategory kind) {
        return switch (kind) {
            case MAILS -> mails.days();
            case STEPS -> steps.days();
            default -> null;
        };
    }
}
