package org.hito.platform.idempotency;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Decides whether a request with an idempotency key runs, waits for a running duplicate, or gets the stored response. A
 * request that waits holds no database connection.
 */
@Component
class IdempotentRequests {

    private static final Logger LOG = LoggerFactory.getLogger(IdempotentRequests.class);
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** Another instance gets three seconds between its commit and storing its response. */
    private static final int MAX_POLLS = 30;

    private static final long POLL_MILLIS = 100;

    private record Running(UUID attempt, CountDownLatch done) {}

    /** Duplicates on this instance queue here, so that they do not repeat work outside the transaction, such as sending a mail. */
    private final Map<String, Running> running = new ConcurrentHashMap<>();

    /**
     * A double click must be distinguished from a changed ballot or password. Those fingerprints stay in memory, by attempt,
     * for a short time.
     */
    private final Cache<UUID, String> secretForms = Caffeine.newBuilder()
            .expireAfterWrite(MAX_WAIT.plusMinutes(1))
            .scheduler(Scheduler.systemScheduler())
            .build();

    private final IdempotencyKeys keys;

    IdempotentRequests(IdempotencyKeys keys) {
        this.keys = keys;
    }

    /** Waits for running duplicates, and returns the response to replay. If there is none, the request runs. */
    Optional<StoredResponse> begin(IdempotentRequest request) {
        Running mine = new Running(request.attempt, new CountDownLatch(1));
        Running other;
        try {
            while ((other = running.putIfAbsent(request.id, mine)) != null) {
                if (!other.done.await(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                    throw IdempotencyConflict.stillRunning();
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw IdempotencyConflict.stillRunning();
        }
        return earlierResponse(request);
    }

    /** Stores the response of a request that succeeded. */
    void succeeded(IdempotentRequest request, StoredResponse response) {
        request.finished = true;
        if (request.page && request.secretInput) {
            secretForms.put(request.attempt, request.fingerprint);
        }
        if (!request.applied || !response.equals(request.response)) {
            request.response = response;
            try {
                keys.save(request);
            } catch (DataAccessException failure) {
                // The effect has committed with its key, so the caller should still get the response.
                LOG.warn("Could not store a response for retries", failure);
            }
        }
    }

    /**
     * Ends a request that did not succeed. The cause may be a duplicate on another instance, whose response is then returned.
     *
     * @param rejected whether the handler rejected the request, so that anything it has committed is only a record of the attempt
     */
    Optional<StoredResponse> failed(IdempotentRequest request, boolean rejected) {
        request.finished = true;
        if (!request.applied) {
            return earlierResponse(request);
        }
        if (rejected && request.response.equals(StoredResponse.UNKNOWN)) {
            keys.release(request);
        }
        return Optional.empty();
    }

    /** Lets the next duplicate proceed. */
    void end(IdempotentRequest request) {
        request.finished = true;
        Running mine = running.get(request.id);
        if (mine != null && mine.attempt.equals(request.attempt)) {
            running.remove(request.id);
            mine.done.countDown();
        }
    }

    private Optional<StoredResponse> earlierResponse(IdempotentRequest request) {
        for (int polls = 0; ; polls++) {
            IdempotencyKeys.UsedKey used = keys.find(request.id).orElse(null);
            if (used == null) {
                return Optional.empty();
            }
            boolean same = isSame(request, used);
            if (used.expired() || (request.page && !same)) {
                request.replaces = used.attempt();
                return Optional.empty();
            }
            if (!same) {
                request.finished = true;
                throw IdempotencyConflict.keyReused(request);
            }
            if (used.response().complete() || polls == MAX_POLLS) {
                return Optional.of(used.response());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(POLL_MILLIS));
        }
    }

    private boolean isSame(IdempotentRequest request, IdempotencyKeys.UsedKey used) {
        if (!used.target().equals(request.target)) {
            return false;
        }
        if (used.fingerprint() != null) {
            return used.fingerprint().equals(request.fingerprint);
        }
        // The API does not compare secret input, or trying each option with a used key would reveal a ballot.

        return !request.page || request.fingerprint.equals(secretForms.getIfPresent(used.attempt()));
    }
}
