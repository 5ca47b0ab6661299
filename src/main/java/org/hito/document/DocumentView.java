package org.hito.document;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of a file that was uploaded as evidence, without its content.
 *
 * @param name the file name; for a withdrawn file, a text that says that it was withdrawn
 * @param size in bytes
 * @param sha256 the content's hash, in hex
 * @param withdrawnAt null unless the file has been withdrawn; views of a past date also get today's value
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
