package org.hito.creation.revision;

import java.time.Instant;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * An unchangeable copy of a revision, as it was submitted to the council.
 *
 * @param number within its revision, from 1
 * @param content a {@link RevisionContent} as canonical JSON
 */
public record RevisionSubmission(UUID initiative, UUID revision, int number, UUID item, String content, Instant at) {

    static String path(UUID initiative, UUID revision, int number) {
        return StrategyRevision.listPath(initiative) + "/" + revision + "/submissions/" + number;
    }

    public String path() {
        return path(initiative, revision, number);
    }

    public String sha256() {
        return DigestUtils.sha256Hex(content);
    }
}
