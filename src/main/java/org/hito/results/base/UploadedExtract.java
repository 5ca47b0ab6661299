package org.hito.results.base;

import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded mercantile register extract that has been parsed, but whose firms are not counted yet. The caller must close
 * it.
 */
record UploadedExtract(
        UUID id,
        UUID initiative,
        String fileName,
        String sha256,
        ExtractFile file,
        LocalDate asOf,
        String source,
        @Nullable Integer ciiuRevision)
        implements AutoCloseable {

    @Override
    public void close() {
        file.close();
    }
}
