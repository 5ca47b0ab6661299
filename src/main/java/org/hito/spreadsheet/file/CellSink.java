package org.hito.spreadsheet.file;

import org.apache.poi.ss.util.CellRangeAddress;
import org.hito.spreadsheet.table.Cell;

/** Receives the cells of one sheet from a parser. Rows and columns are counted from 0. */
interface CellSink {

    void text(int row, int column, String text);

    void number(int row, int column, String number, CellFormat format, boolean from1904);

    void put(int row, int column, Cell cell);

    /** A parser may skip the cells that are not needed. */
    default boolean needs(int column) {
        return true;
    }

    /** @param fraction of the sheet that has been read, from 0 to 1 */
    default void progress(double fraction) {}

    default void uncalculated(int row, int column) {}

    default void merge(CellRangeAddress range) {}

    default void hideRow(int row) {}

    /** Marks the row as struck out, if the cell that was just received has a value. */
    default void strikeOut(int row, int column) {}

    /** Called before the cells of the sheet are received. */
    default void comment(int row) {}

    default void hideColumns(int first, int last) {}
}
