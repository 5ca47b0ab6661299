package org.hito.annulment.batch;

import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.jspecify.annotations.Nullable;

/**
 * One import of a file or pasted text that a user has confirmed. Its records can be annulled (undone) together.
 *
 * @param kind the name of its {@link ImportKind}
 * @param initiative null if its records belong to the whole community
 * @param fileName empty for pasted text
 */
public record ImportBatch(UUID id, String kind, @Nullable UUID initiative, String fileName, UUID person, Instant at) {

    /** The record type in the API. */
    public static final String TYPE = "import";

    /** For a kind whose imports always belong to an initiative. */
    public UUID owner() {
        return Objects.requireNonNull(initiative);
    }

    public String page() {
        return "/confirmed-imports/" + id;
    }

    AuditStream stream() {
        return AuditStream.initiativeOrSystem(initiative);
    }
}
