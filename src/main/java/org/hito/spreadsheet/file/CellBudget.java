package org.hito.spreadsheet.file;

/** Counts the cells and characters in all files of one upload against their shared limits. */
public final class CellBudget {

    long cells;
    long characters;
}
