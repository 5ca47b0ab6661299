package org.hito.platform.servlet;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import org.hito.platform.problem.TooManyRequests;

/** One token bucket per caller: the whole allowance may be used at once, and it refills evenly over the period. */
final class RateLimit {

    /** Bounds memory. The callers that are seen least often are forgotten first. */
    static final int MAX_CALLERS = 10_000;

    private final int allowance;
    private final Duration period;
    private final String messageKey;
    private final TimeMeter time;
    private final Cache<String, Bucket> buckets;

    /** @param allowance requests per period, or 0 for no limit */
    RateLimit(int allowance, Duration period, String messageKey, TimeMeter time) {
        this.allowance = allowance;
        this.period = period;
        this.messageKey = messageKey;
        this.time = time;
        this.buckets = Caffeine.newBuilder()
                .maximumSize(MAX_CALLERS)
                .expireAfterAccess(period)
                .executor(Runnable::run)
                .build();
    }

    /** @throws TooManyRequests if the caller has used up the allowance; a rejected request costs nothing */
    void consume(String caller) {
        if (allowance == 0) {
            return;
        }
        ConsumptionProbe probe = bucket(caller).tryConsumeAndReturnRemaining(1);
        if (!probe.isConsumed()) {
            throw new TooManyRequests(Duration.ofNanos(probe.getNanosToWaitForRefill()), messageKey, allowance);
        }
    }

    private Bucket bucket(String caller) {
        return buckets.get(
                caller,
                it -> Bucket.builder()
                        .addLimit(limit -> limit.capacity(allowance).refillGreedy(allowance, period))
                        .withCustomTimePrecision(time)
                        .build());
    }
}
