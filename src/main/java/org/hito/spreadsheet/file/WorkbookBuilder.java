package org.hito.spreadsheet.file;

import java.util.ArrayList;
import java.util.List;
import org.hito.platform.TooLarge;
import org.hito.platform.file.WrongFileType;
import org.hito.spreadsheet.table.Workbook;

/** Collects the sheets of a file and limits the memory that they take together. */
final class WorkbookBuilder {

    static final int LONGEST_TEXT = 32_767;

    private static final int MAX_SHEETS = 500;
    private static final int MAX_CELLS = 6_000_000;
    private static final int MAX_CHARACTERS = 24_000_000;

    /** A row, a merged range or a style takes about as much memory as this many cells. */
    private static final int CELLS_PER_OBJECT = 25;

    private final String fileName;
    private final List<GridBuilder> sheets = new ArrayList<>();
    private long cells;
    private long characters;

    WorkbookBuilder(String fileName) {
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
        cells += more;
        if (cells > MAX_CELLS) {
            throw new TooLarge("problem.sheet-cells", fileName, MAX_CELLS);
        }
    }

    void countText(String text) {
        checkLength(text.length(), LONGEST_TEXT);
        characters += text.length();
        checkCharacters(characters);
    }

    void checkCharacters(long total) {
        if (total > MAX_CHARACTERS) {
            throw new TooLarge("problem.sheet-characters", fileName, MAX_CHARACTERS);
        }
    }

    void checkLength(long length, int limit) {
        if (length > limit) {
            throw new TooLarge("problem.sheet-cell-length", fileName, limit);
        }
    }

    WrongFileType rejected(String messageKey) {
        return new WrongFileType(messageKey, fileName);
    }
}
