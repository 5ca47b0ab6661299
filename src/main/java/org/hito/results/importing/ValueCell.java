package org.hito.results.importing;

import org.hito.spreadsheet.table.Cell;
import org.jspecify.annotations.Nullable;

/**
 * A cell that should hold a measurement, with the other cells that describe it.
 *
 * @param column counted from 0; null if it is not settled which column holds the value
 * @param series what the file calls the indicator; may be empty
 */
public record ValueCell(int row, @Nullable Integer column, String series, Cell period, Cell amount, String unit, String source, String firm, String taxId) {

    boolean isOfFirm() {
        return !firm.isEmpty() || !taxId.isEmpty();
    }
}
