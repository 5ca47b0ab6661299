package org.hito.platform.scheduling;

import java.time.Duration;
import java.util.stream.LongStream;
import org.springframework.util.backoff.ExponentialBackOff;

/** A delay that doubles with each failure in a row, up to a limit. */
public record Backoff(Duration first, Duration limit) {

    /** Enough to reach any limit. */
    private static final int MAX_DOUBLINGS = 30;

    public Duration after(int failures) {
        ExponentialBackOff delays = new ExponentialBackOff(first.toMillis(), 2);
        delays.setMaxInterval(limit.toMillis());
        return Duration.ofMillis(LongStream.generate(delays.start()::nextBackOff)
                .limit(Math.clamp(failures, 1, MAX_DOUBLINGS))
                .max()
                .orElseThrow());
    }
}
