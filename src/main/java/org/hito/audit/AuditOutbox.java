package org.hito.audit;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * A queue of committed audit entries for the event feed. The statement that appends an entry also queues it, so the queue costs a
 * transaction no further round trip.
 */
@Component
public class AuditOutbox {

    private final ChainWriter writer;
    private final History history;
    private final JdbcClient jdbc;

    AuditOutbox(ChainWriter writer, History history, JdbcClient jdbc) {
        this.writer = writer;
        this.history = history;
        this.jdbc = jdbc;
    }

    /** Queues the entries of these events from now on. */
    public void subscribe(Collection<String> events) {
        writer.queue(events);
    }

    public boolean isEmpty() {
        return jdbc.sql("SELECT min(id) IS NULL FROM audit_outbox")
                .query(Boolean.class)
                .single();
    }

    /** @param transaction identifies the transaction that wrote the entry; null if an earlier version queued it */
    public record QueuedEntry(HistoryEntry entry, @Nullable Long transaction) {}

    /**
     * Removes the oldest entries in the caller's transaction, and returns them in the order in which they were written. The entries
     * of one transaction are never split, so there can be more than the limit.
     */
    public List<QueuedEntry> take(int limit) {
        return jdbc.sql("""
                        WITH oldest AS (SELECT id, transaction_id FROM audit_outbox ORDER BY id LIMIT ?),
                        taken AS (
                          DELETE FROM audit_outbox
                          WHERE id IN (SELECT id FROM oldest) OR transaction_id IN (SELECT transaction_id FROM oldest)
                          RETURNING *)
                        SELECT entries.*, taken.transaction_id
                        FROM (%s) entries JOIN taken USING (stream, seq) ORDER BY taken.id
                        """.formatted(History.ENTRIES))
                .param(limit)
                .query((row, n) -> new QueuedEntry(history.entry(row), row.getObject("transaction_id", Long.class)))
                .list();
    }
}
