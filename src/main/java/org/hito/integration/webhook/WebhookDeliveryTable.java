package org.hito.integration.webhook;

import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.integration.webhook.WebhookDelivery.DeliveryState;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to webhook deliveries. The same rows serve as the queue and as the delivery log. */
@Component
class WebhookDeliveryTable {

    /** Whether delivery {@code d} of webhook {@code w} is due. A first attempt observes Retry-After, but does not wait for the next probe. */
    static final String DUE = """
            d.state = 'PENDING' AND d.next_attempt_at <= :now AND (w.retry_after IS NULL OR w.retry_after <= :now)
            AND (d.failing_since IS NULL OR w.next_probe_at IS NULL OR w.next_probe_at <= :now)
            """;

    /** A test message that fails is not a missed event. */
    private static final String NOT_A_TEST = "event_type <> '" + WebhookMessages.TEST_TYPE + "'";

    /** Starts a new series of retries, in the original order. */
    private static final String RESTART =
            "UPDATE integration_delivery SET state = 'PENDING', next_attempt_at = created_at, failing_since = NULL WHERE webhook = ? AND ";

    private static final Rows<WebhookDelivery> ROW = Rows.of(WebhookDelivery.class);

    private final JdbcClient jdbc;

    WebhookDeliveryTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * The undelivered events of one webhook.
     *
     * @param failingSince the earliest failure among them
     */
    record Backlog(
            Webhook webhook,
            int pending,
            int failed,
            @Nullable Instant failingSince) {}

    /** @param webhook null for all webhooks */
    List<Backlog> backlogs(@Nullable UUID webhook) {
        return jdbc.sql("""
                        SELECT * FROM integration_webhook w, LATERAL (
                          SELECT count(*) FILTER (WHERE state = 'PENDING') AS pending, count(*) FILTER (WHERE state = 'FAILED') AS failed,
                                 min(d.failing_since) AS first_failure
                          FROM integration_delivery d WHERE d.webhook = w.id AND state <> 'DELIVERED' AND %s) backlog
                        WHERE w.id = coalesce(CAST(? AS uuid), w.id) ORDER BY w.created_at, w.id
                        """.formatted(NOT_A_TEST))
                .param(webhook)
                .query((row, number) -> {
                    Timestamp since = row.getTimestamp("first_failure");
                    return new Backlog(
                            Rows.of(Webhook.class).mapRow(row, number),
                            row.getInt("pending"),
                            row.getInt("failed"),
                            since == null ? null : since.toInstant());
                })
                .list();
    }

    /** Newest first. */
    List<WebhookDelivery> log(UUID webhook, @Nullable DeliveryState state, long before, int limit) {
        // The state is a literal, so that the planner can use the partial index.
        return jdbc.sql("SELECT * FROM integration_delivery WHERE webhook = ? AND seq < ? %s ORDER BY seq DESC LIMIT ?"
                        .formatted(state == null ? "" : "AND state = '" + state.name() + "'"))
                .params(webhook, before, limit)
                .query(ROW)
                .list();
    }

    Optional<WebhookDelivery> nextDue(UUID webhook, Instant now) {
        return jdbc.sql("""
                        SELECT d.* FROM integration_delivery d JOIN integration_webhook w ON w.id = d.webhook
                        WHERE d.webhook = :webhook AND %s ORDER BY d.next_attempt_at, d.seq LIMIT 1
                        """.formatted(DUE))
                .param("webhook", webhook)
                .param("now", Timestamp.from(now))
                .query(ROW)
                .optional();
    }

    UUID add(UUID webhook, WebhookMessages.Message message, Instant now) {
        return jdbc.sql("""
                        INSERT INTO integration_delivery (webhook, event_id, event_type, body, created_at, next_attempt_at)
                        VALUES (?, ?, ?, ?, ?, ?) RETURNING id
                        """)
                .params(webhook, message.id(), message.type(), message.body(), Timestamp.from(now), Timestamp.from(now))
                .query(UUID.class)
                .single();
    }

    /** @param retryAt when to retry if the attempt failed, or null to give up */
    WebhookDelivery recordAttempt(UUID id, WebhookAttempt webhookAttempt, Instant now, @Nullable Instant retryAt) {
        DeliveryState afterFailure = retryAt == null ? DeliveryState.FAILED : DeliveryState.PENDING;
        return jdbc.sql("""
                        UPDATE integration_delivery
                        SET state = :state, attempts = attempts + 1, last_attempt_at = :now, next_attempt_at = :next, http_status = :status,
                            failure = :failure, failing_since = CASE WHEN :state <> 'DELIVERED' THEN coalesce(failing_since, :now) END
                        WHERE id = :id RETURNING *
                        """)
                .param("id", id)
                .param("state", (webhookAttempt.succeeded() ? DeliveryState.DELIVERED : afterFailure).name())
                .param("now", Timestamp.from(now))
                .param(
                        "next",
                        webhookAttempt.succeeded() || retryAt == null ? null : Timestamp.from(retryAt),
                        Types.TIMESTAMP)
                .param("status", webhookAttempt.httpStatus(), Types.INTEGER)
                .param("failure", webhookAttempt.failure(), Types.VARCHAR)
                .query(ROW)
                .single();
    }

    /** Makes the deliveries that an outage held up due at once. One that the receiver rejected earlier keeps its schedule. */
    void releaseBacklog(UUID webhook, Instant outageStart) {
        jdbc.sql(
                        "UPDATE integration_delivery SET next_attempt_at = created_at WHERE webhook = ? AND state = 'PENDING' AND failing_since >= ?")
                .params(webhook, Timestamp.from(outageStart))
                .update();
    }

    Optional<WebhookDelivery> restart(UUID webhook, UUID id) {
        return jdbc.sql(RESTART + "id = ? RETURNING *")
                .params(webhook, id)
                .query(ROW)
                .optional();
    }

    /** Restarts the events whose latest attempt failed, and returns their number. */
    int restartFailed(UUID webhook) {
        return jdbc.sql(RESTART + "state <> 'DELIVERED' AND failure IS NOT NULL AND " + NOT_A_TEST)
                .param(webhook)
                .update();
    }

    void deleteFinished(Instant before) {
        jdbc.sql("DELETE FROM integration_delivery WHERE state <> 'PENDING' AND last_attempt_at < ?")
                .param(Timestamp.from(before))
                .update();
    }
}
