package org.hito.spreadsheet.value;

import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.CellError;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading a cell: a value, an error, or neither if the cell is blank or says that there is no value.
 *
 * @param rounded whether rounding changed the number
 * @param marked whether a provisional or footnote mark was dropped
 */
public record Reading<T>(@Nullable T value, @Nullable ValueError error, boolean rounded, boolean marked) {

    static <T> Reading<T> of(T value, boolean marked) {
        return new Reading<>(value, null, false, marked);
    }

    /** The result for a cell without a readable value. A no-value mark or a spreadsheet's own error takes precedence. */
    static <T> Reading<T> unread(Cell cell, ValueError error) {
        if (NoValue.is(cell)) {
            return new Reading<>(null, null, false, false);
        }
        return new Reading<>(null, CellError.is(cell.text()) ? ValueError.SPREADSHEET_ERROR : error, false, false);
    }

    public boolean isEmpty() {
        return value == null && error == null;
    }
}
