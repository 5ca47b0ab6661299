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
import org.springframework.web.util.HtmlUtils;

/** The text of a response, including the text inside PDFs, Word files, workbooks and ZIP archives. */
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

    /** The text of a part of a Word file as it reads, with a line for each paragraph. */
    private static String paragraphs(String xml) {
        return HtmlUtils.htmlUnescape(xml.replace("</w:p>", "\n")
                .replace("<w:tab/>", "\t")
                .replaceAll("<!\\[CDATA\\[(.*?)]]>|<[^>]*>", "$1"));
    }

    private static String unzipped(byte[] content) throws IOException {
        StringBuilder text = new StringBuilder();
        // reads the central directory, because streamed workbooks have no sizes in their local headers
        try (ZipFile zip = ZipFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(content))
                .get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                String part = of(zip.getInputStream(entry).readAllBytes());
                text.append(entry.getName()).append('\n').append(part);
                if (entry.getName().matches("word/(document|footer\\d*)\\.xml")) {
                    text.append('\n').append(paragraphs(part));
                }
            }
        }
        return text.toString();
    }
}
