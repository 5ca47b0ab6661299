package org.hito.results.importing;

import java.util.List;
import java.util.regex.Pattern;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;

/**
 * Finds the numbers in an uploaded sheet of measurements that an unquoted decimal comma may have split. In a
 * comma-separated file, {@code 7,5} is read as two cells.
 */
final class SplitNumbers {
    private static final Pattern HEAD = Pattern.compile("\\D*[\\d.]+");
    private static final Pattern TAIL = Pattern.compile("\\d[\\d.]*+[ %)]*");

    private SplitNumbers() {}

    /** The rows in which digits follow a value, either in a text column or in a row that is longer than the headings. */
    static List<Integer> rows(MappedSheet mapped) {
        List<Integer> columns = ValueCells.valueColumns(mapped);
        return mapped.sheet().lines().stream()
                .filter(line ->
                        columns.stream().anyMatch(it -> isUnexpected(mapped, line, it + 1) && looksSplit(line, it)))
                .map(Sheet.Line::number)
                .toList();
    }

    private static boolean isUnexpected(MappedSheet mapped, Sheet.Line line, int column) {
        List<String> header = mapped.sheet().header();
        int last = Math.min(line.width(), header.size()) - 1;
        return (mapped.sheet().headingRow() > 0
                        && last >= column
                        && header.get(last).isEmpty())
                || mapped.columns(MeasurementField.SOURCE.name()).contains(column);
    }

    private static boolean looksSplit(Sheet.Line line, int column) {
        return line.typed(column).type() == Cell.Type.TEXT
                && HEAD.matcher(line.cell(column)).matches()
                && mayContinue(line.cell(column + 1));
    }

    static boolean mayContinue(String next) {
        return TAIL.matcher(next).matches();
    }
}
