package org.hito.integration.webhook;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import org.jspecify.annotations.Nullable;

/**
 * Decides when to retry a failed webhook delivery. The pause grows with the time since the first failure, so a short
 * outage causes a short delay.
 */
final class RetrySchedule {

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);
    private static final Duration LONGEST_REQUESTED_PAUSE = Duration.ofDays(1);
    private static final Duration RETRY_FOR = Duration.ofDays(7);
    private static final Duration LONG_OUTAGE = Duration.ofMinutes(2);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(30);

    private RetrySchedule() {}

    /**
     * The time that a {@code Retry-After} header names, in seconds or as a date. Null if it is malformed or has passed.
     * The limit keeps a mistaken value from stopping the webhook for good.
     */
    static @Nullable Instant retryAfter(String header, Instant now) {
        String value = header.strip();
        Instant latest = now.plus(LONGEST_REQUESTED_PAUSE);
        Instant requested;
        try {
            requested = value.matches("\\d+")
                    ? now.plusSeconds(new BigInteger(value)
                            .min(BigInteger.valueOf(LONGEST_REQUESTED_PAUSE.toSeconds()))
                            .longValue())
                    : DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
        } catch (DateTimeParseException malformed) {
            return null;
        }
        if (!requested.isAfter(now)) {
            return null;
        }
        return requested.isBefore(latest) ? requested : latest;
    }

    /** The next attempt of a delivery that has just failed, or null if its retries have ended. */
    static @Nullable Instant nextAttempt(Instant deliveryFailingSince, Instant now) {
        Duration elapsed = Duration.between(deliveryFailingSince, now);
        if (elapsed.compareTo(RETRY_FOR) >= 0) {
            return null;
        }
        Duration pause = SHORTEST_PAUSE.plus(elapsed.dividedBy(4));
        return now.plus(pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE);
    }

    /** The earliest retry of any delivery of a webhook. A dead receiver gets single probes instead of its whole backlog. */
    static Instant nextProbe(Instant webhookFailingSince, Instant now) {
        return now.isBefore(webhookFailingSince.plus(LONG_OUTAGE)) ? now : now.plus(PROBE_INTERVAL);
    }
}
