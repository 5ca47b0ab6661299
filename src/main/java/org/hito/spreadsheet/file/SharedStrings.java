package org.hito.spreadsheet.file;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** The texts that the cells of an Excel workbook refer to by index. They are joined into pages to save memory. */
final class SharedStrings implements StringTable {

    private static final int PAGE = 16_384;

    private final WorkbookBuilder book;
    private final NavigableMap<Integer, String> pagesByOffset = new TreeMap<>();
    private final StringBuilder openPage = new StringBuilder();
    private int[] offsets = new int[1024];
    private int size;

    SharedStrings(WorkbookBuilder book) {
        this.book = book;
    }

    @Override
    public void add(String text) {
        book.countCells(1);
        book.countSharedCharacters(text.length());
        if (++size == offsets.length) {
            offsets = Arrays.copyOf(offsets, size + size / 2);
        }
        offsets[size] = offsets[size - 1] + text.length();
        if (openPage.append(text).length() >= PAGE) {
            String page = openPage.toString();
            book.countSharedCharacters(WorkbookBuilder.isWide(page) ? page.length() : 0);
            pagesByOffset.put(offsets[size] - page.length(), page);
            openPage.setLength(0);
        }
    }

    @Override
    public String get(int index) {
        int start = offsets[Objects.checkIndex(index, size)];
        int end = offsets[index + 1];
        int open = offsets[size] - openPage.length();
        if (start >= open) {
            return openPage.substring(start - open, end - open);
        }
        Map.Entry<Integer, String> page = Objects.requireNonNull(pagesByOffset.floorEntry(start));
        return page.getValue().substring(start - page.getKey(), end - page.getKey());
    }
}
