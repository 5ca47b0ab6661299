package org.hito.platform.idempotency;

import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** The state of one POST that carries an idempotency key. Only the request's own thread uses it. */
final class IdempotentRequest {

    static final String ATTRIBUTE = IdempotentRequest.class.getName();

    /** Distinguishes this request from others with the same key. */
    final UUID attempt = UUID.randomUUID();

    /** The hash of the caller and the key. */
    final String id;

    /** The hash of the path, which may contain a secret. */
    final String target;

    final String fingerprint;
    final boolean page;

    /** The attempt whose row this one may overwrite: an expired key, or a form that is sent again with other values. */
    @Nullable
    UUID replaces;

    /** The outermost transaction that is running. */
    @Nullable
    TransactionExecution transaction;

    StoredResponse response = StoredResponse.UNKNOWN;
    boolean secretInput;
    boolean preparing;

    /** Whether a preparing transaction has committed. */
    boolean prepared;

    /** Whether the key was written together with an effect. */
    boolean applied;

    /** Whether the outcome is settled. Later transactions, such as the log of a rejection, do not concern the key. */
    boolean finished;

    IdempotentRequest(String caller, String key, String path, String fingerprint, boolean page) {
        this.id = DigestUtils.sha256Hex(caller + " " + key);
        this.target = DigestUtils.sha256Hex(path);
        this.fingerprint = fingerprint;
        this.page = page;
    }

    /** The request of this thread, if it has a key and is not finished. */
    static @Nullable IdempotentRequest current() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes
                        && attributes.getRequest().getAttribute(ATTRIBUTE) instanceof IdempotentRequest request
                        && !request.finished
                ? request
                : null;
    }
}
