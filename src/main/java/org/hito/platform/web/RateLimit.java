package org.hito.platform.web;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeMeter;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.hito.platform.TooManyRequests;

/** One token bucket per caller: the whole allowance may be used at once, and it refills evenly over the period. */
final class RateLimit {

    /** Bounds memory. The caller that was seen least recently is forgotten first. */
    static final int MAX_CALLERS = 10_000;

    private final int allowance;
    private final Duration period;
    private final String messageKey;
    private final TimeMeter time;
    private final Map<String, Bucket> buckets = new LinkedHashMap<>(16, 0.75f, true);

    /** @param allowance requests per period, or 0 for no limit */
    RateLimit(int allowance, Duration period, String messageKey, TimeMeter time) {
        this.allowance = allowance;
        this.period = period;
        this.messageKey = messageKey;
        this.time = time;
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

    private synchronized Bucket bucket(String caller) {
        Bucket bucket = buckets.computeIfAbsent(
                caller,
                it -> Bucket.builder()
                        .addLimit(limit -> limit.capacity(allowance).refillGreedy(allowance, period))
                        .withCustomTimePrecision(time)
                        .build());
        if (buckets.size() > MAX_CALLERS) {
            buckets.remove(buckets.keySet().iterator().next());
        }
        return bucket;
    }
}
