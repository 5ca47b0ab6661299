package org.hito.testing;

import java.io.IOException;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;

/** Reads the text of a PDF as a reader sees it. */
public final class PdfText {

    private PdfText() {}

    /** The text, without the letters that are beyond the right edge of their page. */
    public static String withinPages(byte[] paper) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(paper)) {
            return new PDFTextStripper() {
                @Override
                protected void processTextPosition(TextPosition letter) {
                    if (letter.getEndX() <= letter.getPageWidth()) {
                        super.processTextPosition(letter);
                    }
                }
            }.getText(pdf);
        }
    }
}
