package org.hito.spreadsheet.file;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.jspecify.annotations.Nullable;

/** Collects the cells that a spreadsheet parser emits into rows, and passes each finished row to a {@link RowHandler}. */
final class RowCollector {

    private final RowHandler handler;
    private final WorkbookBuilder book;
    private final List<Cell> cells = new ArrayList<>();
    private @Nullable Sink openSheet;
    private int openRow;

    RowCollector(RowHandler handler, WorkbookBuilder book) {
        this.handler = handler;
        this.book = book;
    }

    CellSink sheet(boolean hidden) {
        book.countObject();
        return new Sink(hidden);
    }

    void flush() {
        if (!cells.isEmpty()) {
            handler.row(Sheet.Line.of(openRow + 1, cells));
            cells.clear();
        }
    }

    private final class Sink implements CellSink {

        /** Limits the memory of a row whose columns are not known yet. */
        private static final int COLUMNS = 500;

        private final boolean hidden;

        Sink(boolean hidden) {
            this.hidden = hidden;
        }

        @Override
        public boolean needs(int column) {
            if (!hidden && !equals(openSheet)) {
                flush();
                openSheet = this;
                handler.startSheet();
            }
            return !hidden && column < COLUMNS && handler.needs(column);
        }

        @Override
        public void text(int row, int column, String text) {
            if (needs(column)) {
                book.checkLength(text.length(), WorkbookBuilder.LONGEST_TEXT);
                put(row, column, Cell.of(CellCleaner.clean(CellCleaner.repairAccents(text))));
            }
        }

        @Override
        public void number(int row, int column, String number, CellFormat format, boolean from1904) {
            book.checkLength(number.length(), CellFormat.LONGEST_NUMBER);
            put(row, column, format.cell(new BigDecimal(number), from1904));
        }

        @Override
        public void put(int row, int column, Cell cell) {
            if (row != openRow) {
                flush();
                openRow = row;
            }
            if (!cell.blank()) {
                while (cells.size() <= column) {
                    cells.add(Cell.EMPTY);
                }
                cells.set(column, cell);
            }
        }

        @Override
        public void progress(double fraction) {
            handler.progress((int) (100 * fraction));
        }
    }
}
