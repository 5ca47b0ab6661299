package org.hito.document;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.hito.platform.database.StoredBytes;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;

/**
 * A stored file, streamed as an attachment that no browser runs.
 *
 * @param sha256 the hash (hex) that was recorded at upload
 */
public record FileDownload(String name, String mediaType, String sha256, StoredBytes content) {

    /** @throws FileChangedException if the content has another hash: before the first byte, or before the last if it changes meanwhile */
    public void send(HttpServletResponse response) throws IOException {
        if (!content.sha256().equals(sha256)) {
            throw new FileChangedException(name);
        }
        response.setContentType(mediaType);
        response.setContentLength(content.length());
        response.setHeader(
                HttpHeaders.CONTENT_DISPOSITION,
                ContentDisposition.attachment()
                        .filename(name, StandardCharsets.UTF_8)
                        .build()
                        .toString());
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader("Content-Security-Policy", "sandbox; default-src 'none'");
        if (!content.writeVerified(sha256, response.getOutputStream())) {
            throw new FileChangedException(name);
        }
    }
}
