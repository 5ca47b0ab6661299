package org.hito.spreadsheet.file;

/** What the files of one upload hold together. They share the limits on cells and characters. */
public final class CellBudget {

    long cells;
    long characters;
}
