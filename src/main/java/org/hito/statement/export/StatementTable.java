package org.hito.statement.export;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One table of a funder's statement. The page, the PDF and the workbook show the same tables. */
public record StatementTable(String title, String note, List<Column> columns, int size) {

    /** @param style a CSS class */
    public record Column(String heading, String style, List<Cell> cells) {}

    /**
     * @param value a number, a date or the text, for the workbook
     * @param links replace the text on the page
     */
    public record Cell(@Nullable Object value, String text, List<Link> links) {}

    public record Link(String text, String path) {}

    /** The columns that are not blank in every row. The workbook keeps all, so that formulas can rely on their positions. */
    public List<Column> filled() {
        return columns.stream()
                .filter(column -> column.cells().stream().anyMatch(it -> it.value() != null))
                .toList();
    }
}
