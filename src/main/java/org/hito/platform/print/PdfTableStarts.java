package org.hito.platform.print;

import com.openhtmltopdf.newtable.TableBox;
import com.openhtmltopdf.render.Box;
import com.openhtmltopdf.render.PageBox;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Keeps a table's column headings on the page of its first group of rows, if the table has {@code data-keep="first-row"}.
 * The renderer moves a group that does not fit, but leaves the headings behind.
 */
final class PdfTableStarts {

    private static final Pattern MARKED = Pattern.compile("<table(?=[^<>]* data-keep=\"first-row\")");

    /** The renderer's units in a CSS pixel. */
    private static final int DOTS = 20;

    /** Covers the table's margin, in pixels. */
    private static final int SPARE = 16;

    /** What the first lines of a row need, in pixels, if the whole row fits on no page. */
    private static final int FIRST_LINES = 120;

    private PdfTableStarts() {}

    /** Returns the page unchanged if its layout is right. Otherwise each table demands the room that its start was found to need. */
    static String keptTogether(String page, Box root) {
        List<Box> tables = new ArrayList<>();
        collect(root, tables);
        List<PageBox> pages = root.getLayer().getPages();
        if (tables.stream().allMatch(it -> startsOnOnePage(it, pages))) {
            return page;
        }
        PageBox last = pages.getLast();
        int pageHeight = (last.getBottom() - last.getTop()) / DOTS;
        Iterator<Box> measured = tables.iterator();
        return MARKED.matcher(page).replaceAll(it -> {
            Box table = measured.next();
            int needed = (table.getChild(0).getHeight() + firstRows(table).getHeight()) / DOTS + SPARE;
            return "<table style=\"-fs-page-break-min-height: " + (needed < pageHeight ? needed : FIRST_LINES) + "px\"";
        });
    }

    private static void collect(Box box, List<Box> tables) {
        if (box instanceof TableBox
                && box.getElement() != null
                && box.getElement().hasAttribute("data-keep")) {
            tables.add(box);
        }
        box.getChildren().forEach(it -> collect(it, tables));
    }

    private static boolean startsOnOnePage(Box table, List<PageBox> pages) {
        int rows = firstRows(table).getAbsY();
        return pages.stream().noneMatch(it -> table.getAbsY() < it.getTop() && it.getTop() <= rows);
    }

    private static Box firstRows(Box table) {
        return table.getChild(Math.min(1, table.getChildCount() - 1));
    }
}
