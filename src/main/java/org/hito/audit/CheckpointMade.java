package org.hito.audit;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * The hourly event that announces the latest checkpoint (a signed snapshot of the audit log's hashes), for listeners that
 * copy it off this server.
 *
 * @param hash the SHA-256 (hex) of the signed statement
 * @param files all checkpoint files so far, newest first
 */
public record CheckpointMade(long number, Instant at, String hash, List<Path> files) {

    /** Whether a copy destination is an email address. */
    public static boolean isMail(String place) {
        return place.matches("[^/\\\\@\\s]+@[^/\\\\@\\s]+");
    }
}
