package org.hito.spreadsheet.file;

/** The texts that the cells of a workbook refer to by index. */
interface StringTable {

    void add(String text);

    String get(int index);
}
