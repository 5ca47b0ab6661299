package org.hito.identity.erasure;

import org.hito.platform.idempotency.IdempotencyKeys;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Removes the text of all responses that are stored for retries, because any of them may name the erased person. */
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
