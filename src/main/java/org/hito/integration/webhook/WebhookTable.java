package org.hito.integration.webhook;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores webhooks, how far each has got in the event feed, and which Hito instance is currently sending to it. */
@Component
class WebhookTable {

    private static final Rows<Webhook> ROW = Rows.of(Webhook.class);

    /** Renewed before each request. It outlasts that request, and lapses soon if the instance is killed. */
    private static final Duration CLAIM = WebhookClient.TIMEOUT.multipliedBy(2);

    private final JdbcClient jdbc;

    WebhookTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<Webhook> all() {
        return jdbc.sql("SELECT * FROM integration_webhook ORDER BY created_at, id")
                .query(ROW)
                .list();
    }

    Optional<Webhook> find(UUID id) {
        return jdbc.sql("SELECT * FROM integration_webhook WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    /** Transactions lock the webhook before they change its deliveries. */
    Optional<Webhook> lock(UUID id) {
        return jdbc.sql("SELECT * FROM integration_webhook WHERE id = ? FOR UPDATE")
                .param(id)
                .query(ROW)
                .optional();
    }

    void add(Webhook it) {
        jdbc.sql("""
                        INSERT INTO integration_webhook (id, name, url, secret, origin, types, format, created_at, feed_position)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(it.id(), it.name(), it.url(), it.secret(), it.origin())
                .param(it.types().toArray(String[]::new))
                .params(it.format().name(), Timestamp.from(it.createdAt()), it.feedPosition())
                .update();
    }

    void delete(UUID id) {
        jdbc.sql("DELETE FROM integration_webhook WHERE id = ?").param(id).update();
    }

    void setPaused(UUID id, boolean paused) {
        jdbc.sql("UPDATE integration_webhook SET paused = ?, gone = false WHERE id = ?")
                .params(paused, id)
                .update();
    }

    void pauseAsGone(UUID id) {
        jdbc.sql("UPDATE integration_webhook SET paused = true, gone = true WHERE id = ?")
                .param(id)
                .update();
    }

    void setSecret(UUID id, String stored) {
        jdbc.sql("UPDATE integration_webhook SET secret = ? WHERE id = ?")
                .params(stored, id)
                .update();
    }

    void setUrl(UUID id, String stored, String origin) {
        jdbc.sql("UPDATE integration_webhook SET url = ?, origin = ? WHERE id = ?")
                .params(stored, origin, id)
                .update();
    }

    void setNameAndTypes(UUID id, String name, List<String> types) {
        jdbc.sql("UPDATE integration_webhook SET name = ?, types = ? WHERE id = ?")
                .param(name)
                .param(types.toArray(String[]::new))
                .param(id)
                .update();
    }

    void setRetryAfter(UUID id, Instant time) {
        jdbc.sql("UPDATE integration_webhook SET retry_after = ? WHERE id = ?")
                .params(Timestamp.from(time), id)
                .update();
    }

    void markFailing(UUID id, Instant since, Instant nextProbe) {
        jdbc.sql("UPDATE integration_webhook SET failing_since = ?, next_probe_at = ? WHERE id = ?")
                .params(Timestamp.from(since), Timestamp.from(nextProbe), id)
                .update();
    }

    void markRecovered(UUID id) {
        jdbc.sql(
                        "UPDATE integration_webhook SET failing_since = NULL, next_probe_at = NULL, retry_after = NULL WHERE id = ?")
                .param(id)
                .update();
    }

    /** Returns false if another instance has advanced the webhook since it was read. */
    boolean advance(Webhook webhook, long position) {
        return jdbc.sql("UPDATE integration_webhook SET feed_position = ? WHERE id = ? AND feed_position = ?")
                        .params(position, webhook.id(), webhook.feedPosition())
                        .update()
                == 1;
    }

    /** Claims those of the webhooks that have due deliveries and no sender. */
    List<UUID> claimDue(List<UUID> ids, UUID claim, Instant now) {
        return jdbc.sql("""
                        UPDATE integration_webhook SET claim = :claim, claimed_until = :until WHERE id IN (
                          SELECT id FROM integration_webhook w
                          WHERE id = ANY (:ids) AND NOT paused AND (claimed_until IS NULL OR claimed_until <= :now)
                            AND EXISTS (SELECT 1 FROM integration_delivery d WHERE d.webhook = w.id AND %s)
                          FOR UPDATE SKIP LOCKED)
                        RETURNING id
                        """.formatted(WebhookDeliveryTable.DUE))
                .param("ids", ids.toArray(UUID[]::new))
                .param("claim", claim)
                .param("now", Timestamp.from(now))
                .param("until", Timestamp.from(now.plus(CLAIM)))
                .query((row, number) -> row.getObject("id", UUID.class))
                .list();
    }

    /** Empty if the webhook was paused, deleted or claimed by another sender. */
    Optional<Webhook> renewClaim(UUID id, UUID claim, Instant now) {
        return jdbc.sql(
                        "UPDATE integration_webhook SET claimed_until = ? WHERE id = ? AND claim = ? AND NOT paused RETURNING *")
                .params(Timestamp.from(now.plus(CLAIM)), id, claim)
                .query(ROW)
                .optional();
    }

    void releaseClaim(UUID id, UUID claim) {
        jdbc.sql("UPDATE integration_webhook SET claim = NULL, claimed_until = NULL WHERE id = ? AND claim = ?")
                .params(id, claim)
                .update();
    }
}
