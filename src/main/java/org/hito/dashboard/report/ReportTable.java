package org.hito.dashboard.report;

import java.util.ArrayList;
import java.util.List;

/**
 * A formatted table, for the page and the PDF.
 *
 * @param note shown below the table
 */
public record ReportTable(String title, List<Cell> headings, List<List<Cell>> rows, String note) {

    /** @param style CSS classes of the templates */
    public record Cell(String text, String style) {}

    /** Marks the last row as the total. */
    ReportTable withTotal() {
        List<List<Cell>> marked = new ArrayList<>(rows);
        int last = rows.size() - 1;
        marked.set(
                last,
                rows.get(last).stream()
                        .map(it -> new Cell(it.text(), it.style() + " report-total"))
                        .toList());
        return new ReportTable(title, headings, marked, note);
    }
}
