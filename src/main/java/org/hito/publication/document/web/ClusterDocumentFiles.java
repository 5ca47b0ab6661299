package org.hito.publication.document.web;

import org.hito.platform.print.word.WordFile;
import org.hito.publication.document.ClusterDocuments;
import org.springframework.stereotype.Component;
import org.springframework.http.ContentDisposition;
import org.hito.platform.file.FileNames;
import org.springframework.http.HttpHeaders;
import org.hito.platform.Ids;
import org.springframework.http.MediaType;
import org.hito.platform.print.PrintDocument;
import org.hito.platform.print.PrintPdf;
import org.springframework.http.ResponseEntity;
import java.nio.charset.StandardCharsets;
import org.hito.creation.dossier.VisibleDossiers;
/** Builds the HTTP responses that download the cluster's document. */
@Component
class ClusterDocumentFiles {

    private final VisibleDossiers dossiers;
    private final ClusterDocuments documents;
    private final PrintPdf pdf;

    ClusterDocumentFiles(VisibleDossiers dossiers, ClusterDocuments documents, PrintPdf pdf) {
        this.dossiers = dossiers;
        this.documents = documents;
        this.pdf = pdf;
    }

    ResponseEntity<byte[]> pdf(String id, boolean approvedOnly) {
        PrintDocument document = document(id, approvedOnly);
        return download(document, ".pdf", MediaType.APPLICATION_PDF_VALUE, pdf.of(document));
    }

    ResponseEntity<byte[]> word(String id, boolean approvedOnly) {
        PrintDocument document = document(id, approvedOnly);
        return download(document, ".docx", WordFile.MEDIA_TYPE, WordFile.of(document));
    }

    private PrintDocument document(String id, boolean approvedOnly) {
        return documents.of(dossiers.initiative(Ids.ofInitiative(id)), approvedOnly).content();
    }

    private static ResponseEntity<byte[]> download(PrintDocument document, String ending, String type, byte[] content) {
        String name = FileNames.safe(document.footer().replace(" · ", " - ").replaceAll("^\\W+|[/\\\\]", " ") + ending);
        return ResponseEntity.ok()
                .contentType(MediaType.parseMediaType(type))
                .header(HttpHeaders.CONTENT_LANGUAGE, document.language().getLanguage())
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        ContentDisposition.attachment().filename(name, StandardCharsets.UTF_8).build().toString())
                .body(content);
    }
}
