package org.hito.notification;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** SQL access to the outbox. The events of one transaction form a batch and are processed together. */
@Component
class OutboxTable {

    static final Rows<OutboxEvent> OCCASION = Rows.of(OutboxEvent.class);

    private final JdbcTemplate batches;
    private final JdbcClient jdbc;
    private final JsonMapper json;

    OutboxTable(JdbcTemplate batches, JdbcClient jdbc, JsonMapper json) {
        this.batches = batches;
        this.jdbc = jdbc;
        this.json = json;
    }

    void add(UUID batch, List<Outbox.PendingEvent> taken) {
        batches.batchUpdate("""
                INSERT INTO notification_outbox (id, batch, kind, subject, facts, actor, at, once, next_try)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (once) DO NOTHING
                """, taken.stream().map(it -> row(batch, it)).toList());
    }

    private @Nullable Object[] row(UUID batch, Outbox.PendingEvent pendingEvent) {
        OutboxEvent outboxEvent = pendingEvent.occasion();
        Timestamp at = Timestamp.from(outboxEvent.at());
        return new @Nullable Object[] {
            outboxEvent.id(),
            batch,
            outboxEvent.kind(),
            outboxEvent.subject(),
            json.writeValueAsString(outboxEvent.facts()),
            outboxEvent.actor(),
            at,
            pendingEvent.once(),
            at
        };
    }

    /** Claims a batch that no other caller has, and locks its rows until the transaction ends. */
    Optional<Batch> claim(Instant now) {
        return jdbc.sql("""
                        SELECT batch, tries FROM notification_outbox WHERE told_at IS NULL AND next_try <= ?
                        ORDER BY next_try, batch LIMIT 1 FOR UPDATE SKIP LOCKED
                        """)
                .param(Timestamp.from(now))
                .query((row, n) -> batch(row.getObject("batch", UUID.class), row.getInt("tries")))
                .optional();
    }

    private Batch batch(UUID id, int tries) {
        List<OutboxEvent> occasions = jdbc.sql("""
                        SELECT * FROM notification_outbox WHERE batch = ? AND told_at IS NULL
                        ORDER BY at, id FOR UPDATE SKIP LOCKED
                        """).param(id).query(OCCASION).list();
        return new Batch(id, tries, occasions);
    }

    record Batch(UUID id, int tries, List<OutboxEvent> occasions) {}

    void markProcessed(List<OutboxEvent> occasions, Instant now) {
        jdbc.sql("UPDATE notification_outbox SET told_at = ? WHERE id = ANY (?)")
                .params(
                        Timestamp.from(now),
                        occasions.stream().map(OutboxEvent::id).toArray(UUID[]::new))
                .update();
    }

    /** Schedules another attempt, with an increasing delay. */
    void failed(Batch batch, Instant now, String error) {
        jdbc.sql("""
                        UPDATE notification_outbox SET tries = tries + 1, next_try = ?, last_error = ?
                        WHERE batch = ? AND told_at IS NULL
                        """)
                .params(Timestamp.from(now.plus(MailDispatcher.RETRY.after(batch.tries() + 1))), error, batch.id())
                .update();
    }

    /** Makes all failed events due now. */
    int retry(Instant now) {
        return jdbc.sql("UPDATE notification_outbox SET next_try = ? WHERE told_at IS NULL AND tries > 0")
                .param(Timestamp.from(now))
                .update();
    }

    boolean isEmpty() {
        return jdbc.sql("SELECT NOT EXISTS (SELECT 1 FROM notification_outbox)")
                .query(Boolean.class)
                .single();
    }

    /** Deletes the events that were processed before that time and do not wait for a daily mail. */
    void deleteProcessedBefore(Instant before) {
        jdbc.sql("""
                        DELETE FROM notification_outbox o WHERE o.told_at < ? AND NOT EXISTS
                          (SELECT 1 FROM notification_notice n WHERE n.occasion = o.id AND n.mail IS NULL)
                        """).param(Timestamp.from(before)).update();
    }
}
