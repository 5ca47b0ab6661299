package org.hito.spreadsheet.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.Workbook;

/** Collects the sheets of a file and limits the memory that they take together. */
final class WorkbookBuilder {

    static final int LONGEST_TEXT = 32_767;

    private static final int MAX_SHEETS = 500;
    private static final int MAX_CELLS = 6_000_000;
    private static final int MAX_CHARACTERS = 24_000_000;

    /** A row, a merged range or a style takes about as much memory as this many cells. */
    private static final int CELLS_PER_OBJECT = 25;

    private static final int BYTES_PER_CELL = 5;

    private final String fileName;
    private final List<GridBuilder> sheets = new ArrayList<>();
    private final CellBudget used;
    private final LongConsumer memory;
    private long sharedCharacters;

    /** For a file whose cells are not kept, or whose size the request limits. */
    WorkbookBuilder(String fileName) {
        this(fileName, new CellBudget(), bytes -> {});
    }

    /** @param memory receives the bytes that the cells take, and may wait for them */
    WorkbookBuilder(String fileName, CellBudget used, LongConsumer memory) {
        this.used = used;
        this.memory = memory;
        this.fileName = fileName;
    }

    GridBuilder sheet(String name, boolean hidden) {
        if (sheets.size() == MAX_SHEETS) {
            throw new TooLarge("problem.sheet-count", fileName, MAX_SHEETS);
        }
        GridBuilder sheet = new GridBuilder(this, CellCleaner.clean(name), hidden);
        sheets.add(sheet);
        return sheet;
    }

    Workbook build() {
        return new Workbook(sheets.stream()
                .map(GridBuilder::build)
                .filter(it -> !it.rows().isEmpty())
                .toList());
    }

    void countObject() {
        countCells(CELLS_PER_OBJECT);
    }

    void countCells(int more) {
        used.cells += more;
        if (used.cells > MAX_CELLS) {
            throw new TooLarge("problem.sheet-cells", fileName, MAX_CELLS);
        }
        reserve();
    }

    void countText(String text) {
        checkLength(text.length(), LONGEST_TEXT);
        countCharacters(text.length());
    }

    void countCharacters(int more) {
        used.characters += more;
        checkCharacters(used.characters);
    }

    /** The table of shared texts is counted apart, because it is dropped once the cells are read. */
    void countSharedCharacters(int more) {
        sharedCharacters += more;
        checkCharacters(sharedCharacters);
    }

    /** Java stores a string in two bytes for each character if one of them is outside Latin-1. */
    static boolean isWide(String text) {
        return text.chars().anyMatch(it -> it > 0xff);
    }

    private void checkCharacters(long total) {
        if (total > MAX_CHARACTERS) {
            throw new TooLarge("problem.sheet-characters", fileName, MAX_CHARACTERS);
        }
        reserve();
    }

    /** Waits for the memory that a parser takes before it yields a cell. */
    void reserveForParser(long bytes) {
        memory.accept(bytes);
    }

    private void reserve() {
        memory.accept(BYTES_PER_CELL * used.cells + used.characters + sharedCharacters);
    }

    void checkLength(long length, int limit) {
        if (length > limit) {
            throw cellTooLong(limit);
        }
    }

    TooLarge cellTooLong(int limit) {
        return new TooLarge("problem.sheet-cell-length", fileName, limit);
    }

    WrongFileType rejected(String messageKey) {
        return new WrongFileType(messageKey, fileName);
    }
}
