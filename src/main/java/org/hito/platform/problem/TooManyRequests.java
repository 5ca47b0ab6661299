package org.hito.platform.problem;

import java.time.Duration;
import java.util.Map;
import org.springframework.http.HttpStatus;

/** Thrown after too many attempts (HTTP 429). The response says when to retry. */
public class TooManyRequests extends ProblemException {

    private final Duration wait;

    public TooManyRequests(Duration wait, String messageKey) {
        super(messageKey, seconds(wait));
        this.wait = wait;
    }

    /** For a message that shows the seconds to wait as {0} and the limit as {1}. */
    public TooManyRequests(Duration wait, String messageKey, int limit) {
        super(messageKey, seconds(wait), limit);
        this.wait = wait;
    }

    /** Whole seconds, at least one, for the {@code Retry-After} header. */
    public long retryAfter() {
        return seconds(wait);
    }

    private static long seconds(Duration wait) {
        return Math.max(1, wait.plusMillis(999).toSeconds());
    }

    @Override
    public String type() {
        return "too-many";
    }

    @Override
    public HttpStatus status() {
        return HttpStatus.TOO_MANY_REQUESTS;
    }

    @Override
    public Map<String, Object> members() {
        return Map.of("retryAfter", retryAfter());
    }
}
