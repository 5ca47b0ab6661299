package org.hito.platform.idempotency;

import java.sql.Timestamp;
import java.sql.Types;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Stores used idempotency keys and their responses. */
@Component
public class IdempotencyKeys {

    static final Duration API_LIFETIME = Duration.ofDays(7);
    static final Duration PAGE_LIFETIME = Duration.ofHours(1);

    /** Keeps the spelling of numbers, so that a replay equals the first response. */
    static final JsonMapper EXACT_JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .build();

    /** @param fingerprint null if the input was secret */
    record UsedKey(
            UUID attempt, String target, @Nullable String fingerprint, StoredResponse response, boolean expired) {}

    enum Saved {
        YES,
        /** The transaction has changed nothing. */
        NO_EFFECT,
        /** Another request has committed with this key. */
        TAKEN
    }

    private final JdbcClient jdbc;
    private final Clock clock;

    IdempotencyKeys(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    Optional<UsedKey> find(String id) {
        return jdbc.sql("""
                        SELECT attempt, target, fingerprint, status, location, coalesce(body, reduced_body) AS body, complete,
                               expires_at <= ? AS expired
                        FROM idempotency_key WHERE id = ?
                        """)
                .params(Timestamp.from(clock.instant()), id)
                .query((row, n) -> {
                    byte[] body = row.getBytes("body");
                    return new UsedKey(
                            row.getObject("attempt", UUID.class),
                            row.getString("target"),
                            row.getString("fingerprint"),
                            new StoredResponse(
                                    row.getInt("status"),
                                    row.getString("location"),
                                    body == null ? null : EXACT_JSON.readTree(body),
                                    row.getBoolean("complete")),
                            row.getBoolean("expired"));
                })
                .optional();
    }

    /** Writes the key and the response so far. Until the request is finished, it does so only in a transaction that has written. */
    Saved save(IdempotentRequest request) {
        StoredResponse response = request.response;
        return jdbc.sql("""
                        WITH effect AS MATERIALIZED (SELECT :finished OR pg_current_xact_id_if_assigned() IS NOT NULL AS present),
                        saved AS (
                          INSERT INTO idempotency_key AS k
                            (id, attempt, target, fingerprint, status, location, body, reduced_body, complete, expires_at)
                          SELECT :id, :attempt, :target, :fingerprint, :status, :location, :body, :reduced, :complete, :expires
                          FROM effect WHERE present
                          ON CONFLICT (id) DO UPDATE SET
                            attempt = excluded.attempt, target = excluded.target, fingerprint = excluded.fingerprint,
                            status = excluded.status, location = excluded.location, reduced_body = excluded.reduced_body,
                            complete = excluded.complete, expires_at = excluded.expires_at,
                            erased = k.erased AND k.attempt = excluded.attempt,
                            body = CASE WHEN k.erased AND k.attempt = excluded.attempt THEN NULL ELSE excluded.body END
                          WHERE k.attempt IN (excluded.attempt, :replaces)
                          RETURNING 1)
                        SELECT CASE WHEN NOT present THEN 'NO_EFFECT' WHEN EXISTS (SELECT 1 FROM saved) THEN 'YES' ELSE 'TAKEN' END
                        FROM effect
                        """)
                .param("finished", request.finished)
                .param("id", request.id)
                .param("attempt", request.attempt)
                .param("target", request.target)
                .param("fingerprint", request.secretInput ? null : request.fingerprint, Types.VARCHAR)
                .param("status", response.status())
                .param("location", response.location(), Types.VARCHAR)
                .param("body", bytes(response.body()), Types.BINARY)
                .param("reduced", bytes(response.reducedBody()), Types.BINARY)
                .param("complete", response.complete())
                .param("expires", Timestamp.from(clock.instant().plus(request.page ? PAGE_LIFETIME : API_LIFETIME)))
                .param("replaces", Objects.requireNonNullElse(request.replaces, request.attempt))
                .query((row, n) -> Saved.valueOf(row.getString(1)))
                .single();
    }

    private static byte @Nullable [] bytes(@Nullable JsonNode body) {
        return body == null ? null : EXACT_JSON.writeValueAsBytes(body);
    }

    void release(IdempotentRequest request) {
        jdbc.sql("DELETE FROM idempotency_key WHERE id = ? AND attempt = ?")
                .params(request.id, request.attempt)
                .update();
    }

    /** Removes all text from the stored responses. The keys remain, so a retry still has no second effect. */
    public void eraseResponses() {
        jdbc.sql("UPDATE idempotency_key SET body = NULL, erased = true WHERE NOT erased")
                .update();
    }

    @Scheduled(initialDelayString = "1h", fixedDelayString = "1h")
    void deleteExpired() {
        jdbc.sql("DELETE FROM idempotency_key WHERE expires_at <= ?")
                .param(Timestamp.from(clock.instant()))
                .update();
    }
}
