package org.hito.results.importing;

import org.hito.spreadsheet.table.Cell;
import org.jspecify.annotations.Nullable;

/**
 * A cell that should hold a measurement, with the other cells that describe it.
 *
 * @param column counted from 0; null if it is not settled which column holds the value
 * @param series what the file calls the indicator; may be empty
 * @param group the part of the series that it belongs to, such as a department; may be empty
 * @param period marked as a copy if its year comes from an earlier row or column
 */
public record ValueCell(
        int row,
        @Nullable Integer column,
        String series,
        String group,
        Cell period,
        Cell amount,
        String unit,
        String source,
        String firm,
        String taxId) {

    boolean isOfFirm() {
        return !firm.isEmpty() || !taxId.isEmpty();
    }
}
