package org.hito.assurance.proof;

import java.util.UUID;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * The initiative, project or body under which a document is listed in a proof (a ZIP file that auditors verify offline). It
 * distinguishes documents with the same name.
 *
 * @param stream the audit stream of its initiative or body, or that of the models
 * @param project the project in which it was attached, or null
 */
record ProofDocumentOwner(AuditStream stream, @Nullable UUID project) {

    static ProofDocumentOwner of(AuditStream stream) {
        return new ProofDocumentOwner(stream, null);
    }
}
