package org.hito.platform.print;

import com.openhtmltopdf.pdfboxout.PdfBoxRenderer;
import com.openhtmltopdf.render.Box;
import com.openhtmltopdf.render.PageBox;
import java.util.List;
import java.util.function.Function;

/** Keeps a document from ending with a few lines on an otherwise empty page. */
final class PdfLastPage {

    private static final double MIN_FILL = 0.25;
    private static final double TARGET_FILL = 0.3;
    private static final int ATTEMPTS = 4;

    /** Laying out a longer document again takes too long. */
    private static final int MAX_PAGES = 60;

    /** The renderer's units in a CSS pixel. */
    private static final int DOTS = 20;

    private PdfLastPage() {}

    /**
     * Tries the template's compact style first. If that saves no page, it shortens all pages so that more text moves to the last one.
     *
     * @param layout lays out an XHTML document
     */
    static PdfBoxRenderer balance(String page, Function<String, PdfBoxRenderer> layout) {
        PdfBoxRenderer renderer = layout.apply(page);
        long padding = shortfall(renderer.getRootBox());
        if (padding == 0) {
            return renderer;
        }
        renderer.close();
        renderer = layout.apply(page.replace("<body>", "<body class=\"compact\">"));
        long missing = shortfall(renderer.getRootBox());
        for (int i = 0; i < ATTEMPTS && missing > 0; i++) {
            renderer.close();
            renderer = layout.apply(
                    page.replace("</head>", "<style>@page { padding-bottom: " + padding + "px; }</style></head>"));
            missing = shortfall(renderer.getRootBox());
            padding += missing;
        }
        return renderer;
    }

    /** The pixels that each page must give to the last one, or zero if that is full enough. */
    private static long shortfall(Box root) {
        List<PageBox> pages = root.getLayer().getPages();
        PageBox last = pages.getLast();
        double height = last.getBottom() - last.getTop();
        double used = root.getAbsY() + root.getHeight() - last.getTop();
        if (pages.size() == 1 || pages.size() > MAX_PAGES || used >= MIN_FILL * height) {
            return 0;
        }
        return (long) Math.ceil((TARGET_FILL * height - used) / (pages.size() - 1) / DOTS);
    }
}
