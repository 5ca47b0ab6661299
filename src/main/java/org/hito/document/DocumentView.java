package org.hito.document;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An evidence file without its content.
 *
 * @param name of a withdrawn file, only a text that says so
 * @param size bytes
 * @param sha256 hex
 * @param withdrawnAt null unless the file has been withdrawn; as-of views get today's value
 */
public record DocumentView(
        UUID id,
        UUID initiative,
        String name,
        String mediaType,
        long size,
        String sha256,
        UUID uploadedBy,
        Instant uploadedAt,
        @Nullable Instant withdrawnAt) {

    public boolean withdrawn() {
        return withdrawnAt != null;
    }

    DocumentView named(String other) {
        return new DocumentView(id, initiative, other, mediaType, size, sha256, uploadedBy, uploadedAt, withdrawnAt);
    }
}
