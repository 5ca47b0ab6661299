package org.hito.identity.signin;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Objects;
import java.util.Optional;
import org.hito.identity.SecretToken;
import org.hito.identity.person.PeopleQueries;
import org.hito.platform.problem.TooManyRequests;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Limits sign-in attempts per username and IP address, and per IP address. The counters are in the database, so all
 * instances share them. An attempt is counted before it is checked, so concurrent attempts all count, and is subtracted if
 * it succeeds.
 */
@Component
public class SignInThrottle {

    private static final Duration KEPT = Duration.ofDays(1);

    private final JdbcClient jdbc;
    private final Clock clock;

    SignInThrottle(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** @param first whether this is the first rejection of the waiting period, so that a flood is logged only once */
    record Rejection(TooManyRequests problem, boolean first) {}

    /** Counts the attempt, or throws if the caller must wait. */
    @Transactional
    public void requireAttemptAllowed(String name, String address) {
        tryOnce(name, address).ifPresent(it -> {
            throw it.problem;
        });
    }

    /** Returns a rejection with the time to wait, or counts the attempt and returns empty. */
    @Transactional
    public Optional<Rejection> tryOnce(String name, String address) {
        Instant now = clock.instant();
        Attempts ofAddress = locked(keyOf(address));
        if (ofAddress.blockedAt(now)) {
            return Optional.of(rejection(ofAddress, now));
        }
        Attempts ofName = locked(keyOf(name, address));
        if (ofName.blockedAt(now)) {
            return Optional.of(rejection(ofName, now));
        }
        count(ofAddress, SignInBackoff.OF_ADDRESS, now);
        count(ofName, SignInBackoff.OF_NAME, now);
        jdbc.sql("DELETE FROM sign_in_tries WHERE last_at < :old")
                .param("old", PeopleQueries.utc(now.minus(KEPT)))
                .update();
        return Optional.empty();
    }

    @Transactional
    public void succeeded(String name, String address) {
        jdbc.sql("UPDATE sign_in_tries SET tries = tries - 1, blocked_until = NULL WHERE key = :key AND tries > 0")
                .param("key", keyOf(address))
                .update();
        jdbc.sql("DELETE FROM sign_in_tries WHERE key = :key")
                .param("key", keyOf(name, address))
                .update();
    }

    private Attempts locked(byte[] key) {
        jdbc.sql("INSERT INTO sign_in_tries (key, tries, last_at) VALUES (:key, 0, :now) ON CONFLICT DO NOTHING")
                .param("key", key)
                .param("now", PeopleQueries.utc(clock.instant()))
                .update();
        return jdbc.sql("SELECT tries, last_at, blocked_until, told FROM sign_in_tries WHERE key = :key FOR UPDATE")
                .param("key", key)
                .query((row, n) -> {
                    OffsetDateTime until = row.getObject("blocked_until", OffsetDateTime.class);
                    return new Attempts(
                            key,
                            row.getInt("tries"),
                            row.getObject("last_at", OffsetDateTime.class).toInstant(),
                            until == null ? null : until.toInstant(),
                            row.getBoolean("told"));
                })
                .single();
    }

    private void count(Attempts attempts, SignInBackoff signInBackoff, Instant now) {
        int counted = attempts.last.isBefore(now.minus(signInBackoff.forget())) ? 1 : attempts.count + 1;
        Duration wait = signInBackoff.after(counted);
        jdbc.sql(
                        "UPDATE sign_in_tries SET tries = :tries, last_at = :now, blocked_until = :until, told = false WHERE key = :key")
                .param("tries", counted)
                .param("now", PeopleQueries.utc(now))
                .param("until", wait.isZero() ? null : PeopleQueries.utc(now.plus(wait)))
                .param("key", attempts.key)
                .update();
    }

    private Rejection rejection(Attempts attempts, Instant now) {
        if (!attempts.told) {
            jdbc.sql("UPDATE sign_in_tries SET told = true WHERE key = :key")
                    .param("key", attempts.key)
                    .update();
        }
        Duration wait = Duration.between(now, Objects.requireNonNull(attempts.blockedUntil));
        return new Rejection(new TooManyRequests(wait, "problem.too-many"), !attempts.told);
    }

    private static byte[] keyOf(String... parts) {
        return SecretToken.hash(String.join("\u0000", parts));
    }

    private record Attempts(
            byte[] key, int count, Instant last, @Nullable Instant blockedUntil, boolean told) {

        boolean blockedAt(Instant now) {
            return blockedUntil != null && now.isBefore(blockedUntil);
        }
    }
}
