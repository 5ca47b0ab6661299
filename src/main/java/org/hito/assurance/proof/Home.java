package org.hito.assurance.proof;

import java.util.UUID;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * What a paper belongs to: many have the same name.
 *
 * @param stream the history of its initiative or body, or that of the models
 * @param project in whose work it was attached, or null
 */
record Home(AuditStream stream, @Nullable UUID project) {

    static Home of(AuditStream stream) {
        return new Home(stream, null);
    }
}
