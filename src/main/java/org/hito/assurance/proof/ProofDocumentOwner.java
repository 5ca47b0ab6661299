package org.hito.assurance.proof;

import java.util.UUID;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a document in a proof, which distinguishes documents with the same name.
 *
 * @param stream the audit stream of its initiative or body, or that of the models
 * @param project the project in which it was attached, or null
 */
record ProofDocumentOwner(AuditStream stream, @Nullable UUID project) {

    static ProofDocumentOwner of(AuditStream stream) {
        return new ProofDocumentOwner(stream, null);
    }
}
