package org.hito.publication.document.web;

import java.util.Objects;
import org.hito.creation.dossier.VisibleDossiers;
import org.hito.platform.Ids;
import org.hito.platform.download.GeneratedFile;
import org.hito.platform.file.FileNames;
import org.hito.platform.print.PrintDocument;
import org.hito.platform.print.PrintPdf;
import org.hito.platform.print.word.WordFile;
import org.hito.publication.document.ClusterDocuments;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;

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
        return documents
                .of(dossiers.initiative(Ids.ofInitiative(id)), approvedOnly)
                .content();
    }

    private static ResponseEntity<byte[]> download(PrintDocument document, String ending, String type, byte[] content) {
        // A name such as "Textil/Confección" or ".NET" would be taken for a path or a hidden file.
        String title = document.title().replaceAll("[/\\\\]", "-").replaceFirst("^[.\\s]+", "");
        String kind = Objects.requireNonNull(document.cover()).kind();
        String name = FileNames.safe(title + " - " + kind + ending);
        return new GeneratedFile(name, type).download(content);
    }
}
