package org.hito.platform.print;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import org.hito.platform.PdfPrinter;
import org.hito.platform.PdfSheet;
import org.springframework.stereotype.Component;

/** Writes a {@link PrintDocument} as a tagged PDF. */
@Component
public class PrintPdf {

    private final PdfPrinter printer;

    public PrintPdf(PdfPrinter printer) {
        this.printer = printer;
    }

    public byte[] of(PrintDocument document) {
        String identity = document.footer() + document.language() + document.at();
        return printer.print(new PdfSheet(
                "print/paper",
                Map.of("document", document),
                document.language(),
                UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)),
                document.at()));
    }
}
