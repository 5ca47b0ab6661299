package org.hito.spreadsheet.random;

import java.math.BigDecimal;

/**
 * A cell of a generated table.
 *
 * @param shown the text that a spreadsheet shows, and saves in a CSV file
 * @param stored the number or date that a workbook stores; null for text
 */
record WrittenCell(String shown, Object stored, int columns, int rows) {

    /** A cell that is hidden by a merged range. */
    static final WrittenCell COVERED = new WrittenCell("", null, 0, 0);

    static WrittenCell text(String shown) {
        return of(shown, null);
    }

    static WrittenCell of(String shown, Object stored) {
        return new WrittenCell(shown, stored, 1, 1);
    }

    static WrittenCell integer(int number) {
        return of(String.valueOf(number), BigDecimal.valueOf(number));
    }

    WrittenCell merged(int columns, int rows) {
        return new WrittenCell(shown, stored, columns, rows);
    }

    boolean percent() {
        return shown.contains("%");
    }
}
