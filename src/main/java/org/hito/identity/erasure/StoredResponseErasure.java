package org.hito.identity.erasure;

import org.hito.platform.idempotency.IdempotencyKeys;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Clears the cached API responses that are stored for idempotent retries when a person's data are erased, because any of
 * them may name that person.
 */
@Component
class StoredResponseErasure {

    private final IdempotencyKeys keys;

    StoredResponseErasure(IdempotencyKeys keys) {
        this.keys = keys;
    }

    @EventListener(DataErased.class)
    void erased() {
        keys.eraseResponses();
    }
}
