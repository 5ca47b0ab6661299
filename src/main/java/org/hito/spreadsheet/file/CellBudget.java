package org.hito.spreadsheet.file;

/** Counts the cells and characters in all spreadsheet files of one upload, to enforce size limits on their total. */
public final class CellBudget {

    long cells;
    long characters;
}
