package org.hito.publication.version;

import java.time.Instant;
import java.util.UUID;
import org.hito.publication.page.PublicPage;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * One version of an initiative's public page.
 *
 * @param number from 1 in each initiative
 * @param digest the SHA-256 hash of the page, which the audit log also records
 * @param answers the form data from which it was built
 * @param decidedBy who last approved, returned or withdrew it
 * @param remark why it was returned
 * @param endedAt when the initiative was closed regularly, if this is its last page; null while the initiative continues
 */
public record PageVersion(
        UUID id,
        UUID initiative,
        int number,
        VersionStatus status,
        PublicPage page,
        String digest,
        ObjectNode answers,
        UUID preparedBy,
        Instant preparedAt,
        @Nullable UUID decidedBy,
        @Nullable Instant decidedAt,
        @Nullable String remark,
        @Nullable Instant endedAt) {}
