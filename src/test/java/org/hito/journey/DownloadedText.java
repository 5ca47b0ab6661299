package org.hito.journey;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;

/** The text of a response, including the text inside PDFs, workbooks and ZIP archives. */
public final class DownloadedText {

    private DownloadedText() {}

    public static String of(byte[] content) throws IOException {
        String plain = new String(content, StandardCharsets.UTF_8);
        if (plain.startsWith("PK")) {
            return unzipped(content);
        }
        // the placeholder files that tests upload have no cross-reference table and no pages
        if (plain.startsWith("%PDF") && plain.contains("startxref")) {
            try (PDDocument document = Loader.loadPDF(content)) {
                return new PDFTextStripper().getText(document);
            }
        }
        return plain;
    }

    private static String unzipped(byte[] content) throws IOException {
        StringBuilder text = new StringBuilder();
        // reads the central directory, because streamed workbooks have no sizes in their local headers
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(content))
                .get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                text.append(entry.getName())
                        .append('\n')
                        .append(of(zip.getInputStream(entry).readAllBytes()));
            }
        }
        return text.toString();
    }
}
