package org.hito.dashboard.report;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;

/** Measures how far the text reaches down each page of a PDF. */
final class PageFill {

    static final double NEARLY_EMPTY = 0.25;

    private static final double FOOTER = 0.945;

    private PageFill() {}

    /** The position of each page's last line, as a fraction of its height. */
    static List<Double> of(byte[] paper) throws IOException {
        try (PDDocument pdf = Loader.loadPDF(paper)) {
            double[] fill = new double[pdf.getNumberOfPages()];
            new PDFTextStripper() {
                @Override
                protected void processTextPosition(TextPosition letter) {
                    double position = letter.getY() / letter.getPageHeight();
                    int page = getCurrentPageNo() - 1;
                    if (position < FOOTER) {
                        fill[page] = Math.max(fill[page], position);
                    }
                }
            }.getText(pdf);
            return Arrays.stream(fill).boxed().toList();
        }
    }
}
