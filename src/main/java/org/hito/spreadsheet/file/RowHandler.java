package org.hito.spreadsheet.file;

import org.hito.spreadsheet.table.Sheet;

/** Receives the rows of a file from {@link SheetStreamer}, one at a time. */
public interface RowHandler {

    /** Called before the first row of each visible sheet. */
    void startSheet();

    /** Whether to read a column, counted from 0. The others arrive empty. */
    boolean needs(int column);

    void row(Sheet.Line row);

    void progress(int percent);
}
