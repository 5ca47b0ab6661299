package org.hito.spreadsheet.file;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.util.CellRangeAddress;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Grid;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;

/** Collects the cells of one sheet from any format. Rows and columns are counted from 0. */
final class GridBuilder implements CellSink {

    /** The width of a sheet in Excel and LibreOffice. */
    static final int COLUMNS = 16_384;

    private record Range(int row, int column, int rows, int columns) {}

    private record Merged(Range range, Cell copy) {}

    private final WorkbookBuilder book;
    private final String name;
    private final boolean hidden;
    private final Map<Integer, Sheet.Line> rows = new TreeMap<>();
    private final Queue<Range> ranges = new PriorityQueue<>(Comparator.comparingInt(Range::row));
    private final BitSet hiddenColumns = new BitSet();
    private final Map<IgnoredPart.Kind, Set<Integer>> remarks = new EnumMap<>(IgnoredPart.Kind.class);
    private final List<Cell> openCells = new ArrayList<>();
    private final Set<Integer> commentedRows = new HashSet<>();
    private int openRow = -1;
    private boolean openRowStruckOut;

    GridBuilder(WorkbookBuilder book, String name, boolean hidden) {
        this.book = book;
        this.name = name;
        this.hidden = hidden;
    }

    static void checkColumn(int column) {
        if (column >= COLUMNS) {
            throw new TooLarge("problem.sheet-columns", Sheet.MAX_COLUMNS);
        }
    }

    @Override
    public void text(int row, int column, String text) {
        book.checkLength(text.length(), WorkbookBuilder.LONGEST_TEXT);
        String repaired = CellCleaner.repairAccents(text);
        if (!repaired.equals(text)) {
            remark(IgnoredPart.Kind.REPAIRED, row);
        }
        put(row, column, Cell.of(CellCleaner.clean(repaired)));
    }

    @Override
    public void number(int row, int column, String number, CellFormat format, boolean from1904) {
        book.checkLength(number.length(), CellFormat.LONGEST_NUMBER);
        if (format.scaled() && !remarks.containsKey(IgnoredPart.Kind.SCALED)) {
            remark(IgnoredPart.Kind.SCALED, row);
        }
        put(row, column, format.cell(new BigDecimal(number), from1904));
    }

    /** A formula without a saved result becomes an error, so that it is not mistaken for an empty cell. */
    @Override
    public void uncalculated(int row, int column) {
        remark(IgnoredPart.Kind.UNCALCULATED, row);
        put(row, column, Cell.of("#N/A"));
    }

    @Override
    public void put(int row, int column, Cell cell) {
        if (cell.blank()) {
            return;
        }
        checkColumn(column);
        open(row);
        book.countText(cell.text());
        book.countCells(Math.max(1, column + 1 - openCells.size()));
        while (openCells.size() <= column) {
            openCells.add(Cell.EMPTY);
        }
        openCells.set(column, cell);
    }

    @Override
    public void merge(CellRangeAddress range) {
        merge(
                range.getFirstRow(),
                range.getFirstColumn(),
                range.getLastRow() - range.getFirstRow() + 1,
                range.getLastColumn() - range.getFirstColumn() + 1);
    }

    void merge(int row, int column, int height, int width) {
        if (height > 1 || width > 1) {
            book.countObject();
            ranges.add(new Range(row, column, height, width));
        }
    }

    @Override
    public void hideRow(int row) {
        remark(IgnoredPart.Kind.HIDDEN_ROW, row);
    }

    @Override
    public void hideColumns(int first, int last) {
        hiddenColumns.set(Math.min(first, COLUMNS), Math.min(last + 1, COLUMNS));
    }

    @Override
    public void comment(int row) {
        if (commentedRows.add(row)) {
            book.countObject();
        }
    }

    @Override
    public void strikeOut(int row, int column) {
        openRowStruckOut |= row == openRow
                && column < openCells.size()
                && !openCells.get(column).blank();
    }

    Grid build() {
        closeRow();
        int width = rows.values().stream().mapToInt(Sheet.Line::width).max().orElse(0);
        fillMergedRanges(width);
        List<IgnoredPart> named = new ArrayList<>();
        remarks.forEach((kind, numbers) -> numbers.stream()
                .flatMap(it -> Stream.ofNullable(rows.get(it)))
                .forEach(it -> named.add(IgnoredPart.line(kind, it))));
        return new Grid(
                name,
                hidden,
                List.copyOf(rows.values()),
                hiddenColumns.get(0, width).stream().boxed().toList(),
                named);
    }

    private void remark(IgnoredPart.Kind kind, int row) {
        if (remarks.computeIfAbsent(kind, it -> new TreeSet<>()).add(row)) {
            book.countObject();
        }
    }

    /** A merged range adds no rows or columns: it fills only those that have a value of their own. */
    private void fillMergedRanges(int width) {
        List<Merged> active = new ArrayList<>();
        for (Sheet.Line line : List.copyOf(rows.values())) {
            int row = line.number() - 1;
            active.removeIf(it -> row - it.range.row >= it.range.rows);
            while (!ranges.isEmpty() && ranges.element().row <= row) {
                Range range = ranges.remove();
                if (range.row == row && !line.stored(range.column).blank()) {
                    active.add(new Merged(range, line.stored(range.column).asCopy()));
                }
            }
            for (Merged merged : active) {
                Range range = merged.range;
                for (int i = range.row == row ? 1 : 0; i < Math.min(range.columns, width - range.column); i++) {
                    put(row, range.column + i, merged.copy);
                }
            }
        }
        closeRow();
    }

    /** Only the row that is being written has an object for each cell. */
    private void open(int row) {
        if (row == openRow) {
            return;
        }
        closeRow();
        openRow = row;
        Sheet.Line earlier = rows.get(row);
        openRowStruckOut = earlier != null && earlier.struckOut();
        if (earlier == null) {
            book.countObject();
        } else {
            List<Cell> cells = IntStream.range(0, earlier.width())
                    .mapToObj(earlier::stored)
                    .toList();
            // reopening copies the row, so a file that keeps alternating between rows has to reach a limit
            book.countCells(
                    cells.stream().mapToInt(it -> 1 + it.text().length() / 100).sum());
            openCells.addAll(cells);
        }
    }

    private void closeRow() {
        if (!openCells.isEmpty()) {
            if (openCells.stream().anyMatch(it -> WorkbookBuilder.isWide(it.text()))) {
                book.countCharacters(
                        openCells.stream().mapToInt(it -> it.text().length()).sum());
            }
            rows.put(openRow, Sheet.Line.of(openRow + 1, openCells, openRowStruckOut, commentedRows.contains(openRow)));
            openCells.clear();
        }
        openRow = -1;
    }
}
