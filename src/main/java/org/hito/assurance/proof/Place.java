package org.hito.assurance.proof;

import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * Where the trail holds a value.
 *
 * @param entry its number
 * @param at members of the entry, from the outside in: {@code data/sha256}
 * @param sha256 what stands there, where it is known
 */
record Place(AuditStream stream, long entry, String at, @Nullable String sha256) {

    Place(AuditStream stream, long entry, String at) {
        this(stream, entry, at, null);
    }
}
