package org.hito.project.register;

import java.time.Instant;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.jspecify.annotations.Nullable;

/**
 * The frozen description of a project that a council or its advisers received.
 *
 * @param number the sheet's sequence number within the project
 * @param item the matter that it was submitted with, or null
 * @param request the consultation that it was sent with, or null
 * @param content canonical JSON
 * @param sha256 the hex hash of the content
 */
public record ProjectSheet(
        UUID id,
        UUID project,
        Gate gate,
        int number,
        UUID body,
        @Nullable UUID item,
        @Nullable UUID request,
        String content,
        String sha256,
        Instant at) {

    /** Does the content still have the hash that its readers were given? */
    public boolean intact() {
        return DigestUtils.sha256Hex(content).equals(sha256);
    }
}
