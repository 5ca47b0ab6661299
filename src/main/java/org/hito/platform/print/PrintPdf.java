package org.hito.platform.print;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import org.springframework.core.io.ClassPathResource;
import org.springframework.stereotype.Component;

/** Writes a {@link PrintDocument} as a tagged PDF. */
@Component
public class PrintPdf {

    /** White circles and lines for the cover, in Base64. They are translucent, so they take the document's colour. */
    private static final String PATTERN = pattern();

    private final PdfPrinter printer;

    public PrintPdf(PdfPrinter printer) {
        this.printer = printer;
    }

    public byte[] of(PrintDocument document) {
        String identity = document.footer() + document.language() + document.at();
        return printer.print(new PdfSheet(
                "print/document-paper",
                Map.of("document", document, "pattern", PATTERN),
                document.language(),
                UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)),
                document.at()));
    }

    private static String pattern() {
        try {
            return Base64.getEncoder().encodeToString(new ClassPathResource("pdf/cover.png").getContentAsByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
