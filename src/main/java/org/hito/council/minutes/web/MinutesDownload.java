package org.hito.council.minutes.web;

import java.nio.charset.StandardCharsets;
import org.hito.council.minutes.pdf.MinutesFile;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;

/** Builds the HTTP response that downloads a PDF of minutes under a descriptive file name. */
final class MinutesDownload {

    private MinutesDownload() {}

    static ResponseEntity<byte[]> of(MinutesFile file) {
        return ResponseEntity.ok()
                .contentType(MediaType.APPLICATION_PDF)
                .header(HttpHeaders.CONTENT_LANGUAGE, MinutesViews.language())
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.inline()
                                .filename(file.name(), StandardCharsets.UTF_8)
                                .build()
                                .toString())
                .body(file.content());
    }
}
