package org.hito.platform.print;

import com.openhtmltopdf.newtable.TableBox;
import com.openhtmltopdf.render.Box;
import com.openhtmltopdf.render.LineBox;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps long words from pushing text or table columns off a page. A document that fits is never changed, so it keeps its bytes.
 */
final class PdfOverflow {

    /** What to try, in this order, until the document fits. Each step builds on the previous one. */
    static final List<UnaryOperator<String>> REMEDIES =
            List.of(PdfOverflow::breakLongWords, PdfOverflow::breakAllCells);

    /** In the renderer's units, of which a CSS pixel has 20. Rounding and collapsed borders stay below it. */
    private static final int TOLERANCE = 60;

    private static final Pattern TEXT = Pattern.compile("(?<=>)[^<]+");
    private static final Pattern LONG_WORD = Pattern.compile("\\S{21,}");

    private PdfOverflow() {}

    /** Whether a table or a line is wider than the box that contains it. */
    static boolean in(Box box) {
        for (int i = 0; i < box.getChildCount(); i++) {
            Box child = box.getChild(i);
            int width = child instanceof LineBox ? child.getContentWidth() : child.getWidth();
            boolean measured = child instanceof LineBox || child instanceof TableBox;
            if ((measured && width > box.getContentWidth() + TOLERANCE) || in(child)) {
                return true;
            }
        }
        return false;
    }

    private static String breakLongWords(String page) {
        int body = Math.max(0, page.indexOf("<body"));
        return page.substring(0, body)
                + TEXT.matcher(page.substring(body))
                        .replaceAll(text -> Matcher.quoteReplacement(LONG_WORD
                                .matcher(text.group())
                                .replaceAll("<span style=\"word-wrap: break-word; white-space: normal\">$0</span>")));
    }

    /** The last resort, because the renderer then breaks ordinary words in narrow columns too. */
    private static String breakAllCells(String page) {
        return page.replace(
                "</head>",
                "<style>th, td { word-wrap: break-word !important; white-space: normal !important; }</style></head>");
    }
}
