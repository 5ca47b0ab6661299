package org.hito.council.minutes;

import java.io.IOException;
import java.util.regex.Pattern;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hito.testing.PdfUa;

/** Extracts the text and pages of a PDF. */
public final class MinutesPdfText {

    /** Left out, because it would interrupt a sentence that continues on the next page. */
    private static final Pattern MINUTES_FOOTER =
            Pattern.compile("(?m)^(Acta núm|Minutes no)\\. \\d+[^/·\\n]* · [^/]*\\d+ / \\d+\\s*$");

    private MinutesPdfText() {}

    /** Checks that the PDF is accessible (PDF/UA), and returns its text with the lines joined. */
    public static String text(byte[] pdf) throws IOException {
        PdfUa.assertConforms(pdf);
        try (PDDocument document = Loader.loadPDF(pdf)) {
            return normaliseWhitespace(MINUTES_FOOTER
                    .matcher(new PDFTextStripper().getText(document))
                    .replaceAll(""));
        }
    }

    public static int pages(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            return document.getNumberOfPages();
        }
    }

    public static String normaliseWhitespace(String text) {
        return text.replaceAll("\\s+", " ").strip();
    }

    /** Removes all whitespace, because line breaks are irrelevant. */
    public static String removeWhitespace(String text) {
        return text.replaceAll("\\s+", "");
    }
}
