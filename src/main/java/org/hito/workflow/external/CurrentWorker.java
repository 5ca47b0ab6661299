package org.hito.workflow.external;

import org.hito.identity.TokenGrant;
import org.hito.identity.TokenScope;
import org.hito.identity.token.Tokens;
import org.hito.platform.problem.NotAllowed;
import org.springframework.stereotype.Component;

/**
 * Supplies and checks the API token of the external task worker that sent the current request. The token must have the scope
 * WORKER.
 */
@Component
class CurrentWorker {

    private final Tokens tokens;

    CurrentWorker(Tokens tokens) {
        this.tokens = tokens;
    }

    /** Throws {@link NotAllowed} for any other token. */
    TokenGrant grant() {
        return TokenGrant.current()
                .filter(it -> it.scope() == TokenScope.WORKER)
                .orElseThrow(() -> new NotAllowed("problem.worker.token"));
    }

    /** A token can be revoked during a long poll. */
    boolean isStillValid() {
        return tokens.find(grant().id()).isPresent();
    }
}
