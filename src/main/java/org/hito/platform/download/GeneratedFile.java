package org.hito.platform.download;

import java.nio.charset.StandardCharsets;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;

/** A file that was written for this request, in the user's language. */
public record GeneratedFile(String name, String mediaType) {

    public ResponseEntity<byte[]> download(byte[] content) {
        return response(ContentDisposition.attachment(), content);
    }

    /** The browser shows it, if it can. */
    public ResponseEntity<byte[]> inline(byte[] content) {
        return response(ContentDisposition.inline(), content);
    }

    private ResponseEntity<byte[]> response(ContentDisposition.Builder disposition, byte[] content) {
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType(mediaType))
                .header(
                        HttpHeaders.CONTENT_LANGUAGE,
                        LocaleContextHolder.getLocale().getLanguage())
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        disposition
                                .filename(name, StandardCharsets.UTF_8)
                                .build()
                                .toString())
                .body(content);
    }
}
