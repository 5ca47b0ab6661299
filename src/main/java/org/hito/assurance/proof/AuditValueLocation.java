package org.hito.assurance.proof;

import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * The location of a value in the audit log.
 *
 * @param entry the entry's number
 * @param at the path within the entry, such as {@code data/sha256}
 * @param sha256 the hash stored there, if known
 */
record AuditValueLocation(
        AuditStream stream, long entry, String at, @Nullable String sha256) {

    AuditValueLocation(AuditStream stream, long entry, String at) {
        this(stream, entry, at, null);
    }
}
