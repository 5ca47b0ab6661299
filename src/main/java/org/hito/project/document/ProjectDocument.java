package org.hito.project.document;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the list of a project's documents.
 *
 * @param use a description of its purpose
 * @param by the display name of the uploader, or null for a generated document
 * @param size in bytes, or null for a document generated on request
 * @param sha256 hex, or null for a document generated on request
 * @param href its URL; under {@code /api} for API clients
 */
@Schema(name = "ProjectPaper")
public record ProjectDocument(
        Kind kind,
        String id,
        String name,
        String use,
        @Nullable String by,
        Instant at,
        @Nullable Long size,
        @Nullable String sha256,
        String href) {

    /** An evidence file, a project sheet submitted to a body, or the closing report. */
    public enum Kind {
        FILE,
        SHEET,
        REPORT
    }

    /** In kilobytes, at least one. */
    public @Nullable Long kilobytes() {
        return size == null ? null : Math.max(1, size / 1024);
    }
}
