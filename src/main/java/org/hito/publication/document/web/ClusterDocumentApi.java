package org.hito.publication.document.web;

import io.swagger.v3.oas.annotations.Operation;
import org.hito.platform.print.word.WordFile;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The REST endpoints that download the cluster's document. */
@RestController
class ClusterDocumentApi {

    private static final String CONTENT =
            "It has only answers that may leave the chamber, and of those only what the caller may read."
                    + " `approvedOnly=true` leaves out the steps that the council has not approved yet.";

    private final ClusterDocumentFiles files;

    ClusterDocumentApi(ClusterDocumentFiles files) {
        this.files = files;
    }

    @GetMapping(value = "/api/initiatives/{id}/document.pdf", produces = MediaType.APPLICATION_PDF_VALUE)
    @Operation(summary = "Download the cluster's document as a PDF", description = CONTENT)
    ResponseEntity<byte[]> pdf(@PathVariable String id, @RequestParam(defaultValue = "false") boolean approvedOnly) {
        return files.pdf(id, approvedOnly);
    }

    @GetMapping(value = "/api/initiatives/{id}/document.docx", produces = WordFile.MEDIA_TYPE)
    @Operation(summary = "Download the cluster's document as a Word file", description = CONTENT)
    ResponseEntity<byte[]> word(@PathVariable String id, @RequestParam(defaultValue = "false") boolean approvedOnly) {
        return files.word(id, approvedOnly);
    }
}
