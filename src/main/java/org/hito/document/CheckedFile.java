package org.hito.document;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.springframework.core.io.InputStreamSource;
import org.springframework.jdbc.core.support.SqlBinaryValue;

/**
 * An uploaded file that has passed {@link FileCheck}.
 *
 * @param name safe for headers and file systems
 * @param size bytes
 * @param sha256 hex
 */
public record CheckedFile(String name, String mediaType, long size, String sha256, InputStreamSource content) {

    /** Runs a statement with a parameter that streams the content to the database. */
    public void store(Consumer<SqlBinaryValue> statement) {
        try (InputStream in = content.getInputStream()) {
            statement.accept(new SqlBinaryValue(in, size));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
