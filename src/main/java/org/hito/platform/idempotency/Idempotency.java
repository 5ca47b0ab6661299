package org.hito.platform.idempotency;

import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import tools.jackson.databind.json.JsonMapper;

/** Lets a feature adjust how the current request is deduplicated. Without an idempotency key, these calls have no effect. */
public final class Idempotency {

    public static final String HEADER = "Idempotency-Key";
    public static final String REPLAYED = "Idempotent-Replayed";

    /** The hidden field that carries the key of a page's form. */
    public static final String FIELD = "_key";

    static final int MAX_KEY_LENGTH = 200;

    private Idempotency() {}

    /** Runs work whose transactions are not the effect of the request, such as saving a draft. They do not use up the key. */
    public static <T> T preparing(Supplier<T> work) {
        IdempotentRequest request = IdempotentRequest.current();
        if (request == null || request.preparing) {
            return work.get();
        }
        request.preparing = true;
        try {
            return work.get();
        } finally {
            request.preparing = false;
        }
    }

    /** The same as {@link #preparing} for work without a result. */
    public static void prepare(Runnable work) {
        preparing(() -> {
            work.run();
            return true;
        });
    }

    /** Declares that the input is secret, so that its fingerprint is not stored. Call it before the transaction commits. */
    public static void inputIsSecret() {
        IdempotentRequest request = IdempotentRequest.current();
        if (request != null) {
            request.secretInput = true;
        }
    }

    /** Announces a 200 response that is known in advance. It commits with the effect, which saves a statement. */
    public static void willRespond(Object body) {
        announce(() -> new StoredResponse(
                HttpStatus.OK.value(), null, JsonMapper.shared().valueToTree(body), true));
    }

    /**
     * Announces the status, the location and the result's id, which commit with the effect. A retry gets them if the instance stops before
     * it has stored the full response.
     */
    public static void willRespond(HttpStatus status, @Nullable String location, Object result) {
        announce(() -> StoredResponse.provisional(status, location, result));
    }

    private static void announce(Supplier<StoredResponse> response) {
        IdempotentRequest request = IdempotentRequest.current();
        if (request != null) {
            request.response = response.get();
        }
    }

    /** Names the caller in a handler marked {@link AuthenticatesCaller}. It does not return if the request is a retry. */
    public static void authenticated(UUID person) {
        RequestAttributes request = RequestContextHolder.currentRequestAttributes();
        if (request.getAttribute(Deferred.ATTRIBUTE, RequestAttributes.SCOPE_REQUEST) instanceof Deferred deferred) {
            deferred.begin(person);
        }
    }

    /** The check of a key that waits until the handler knows the caller. */
    interface Deferred {
        String ATTRIBUTE = Deferred.class.getName();

        void begin(UUID person);
    }
}
