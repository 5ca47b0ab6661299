package org.hito.spreadsheet.file;

import java.util.Arrays;
import java.util.Objects;

/** The texts that the cells of an Excel workbook refer to by index. They share one buffer to save memory. */
final class SharedStrings implements StringTable {

    private final WorkbookBuilder book;
    private final StringBuilder texts = new StringBuilder();
    private int[] offsets = new int[1024];
    private int size;

    SharedStrings(WorkbookBuilder book) {
        this.book = book;
    }

    @Override
    public void add(String text) {
        book.countCells(1);
        book.checkCharacters((long) texts.length() + text.length());
        if (++size == offsets.length) {
            offsets = Arrays.copyOf(offsets, size * 2);
        }
        offsets[size] = texts.append(text).length();
    }

    @Override
    public String get(int index) {
        return texts.substring(offsets[Objects.checkIndex(index, size)], offsets[index + 1]);
    }
}
