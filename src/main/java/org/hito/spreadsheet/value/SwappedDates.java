package org.hito.spreadsheet.value;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;

/**
 * Detects half-converted dates. A spreadsheet program that expects the other order turns {@code 05/03/2026} into the
 * wrong date, and leaves {@code 25/03/2026} as text.
 */
public final class SwappedDates {

    private static final Pattern NUMERIC_DATE = Pattern.compile("\\d{1,2}[/.-]\\d{1,2}[/.-]\\d{2}");
    private static final Pattern ISO_DATE = Pattern.compile("\\d{4}-(0[1-9]|1[0-2])-(0[1-9]|1[0-2])");
    private static final DateTimeFormatter SWAPPED = DateTimeFormatter.ofPattern("uuuu-dd-MM");
    private static final int MONTHS = 12;

    private SwappedDates() {}

    /** The rows of the doubtful dates. A single stored day above 12 shows that nothing was swapped. */
    public static List<Integer> rows(Sheet sheet, int column) {
        List<Integer> rows = new ArrayList<>();
        boolean texts = false;
        for (Sheet.Line line : sheet.lines()) {
            Cell cell = line.typed(column);
            LocalDate date = cell.type() == Cell.Type.DATE ? cell.date() : null;
            if (date == null) {
                texts = texts || NUMERIC_DATE.matcher(cell.text()).lookingAt();
            } else if (date.getDayOfMonth() > MONTHS) {
                return List.of();
            } else if (date.getDayOfMonth() != date.getMonthValue()) {
                rows.add(line.number());
            }
        }
        return texts ? rows : List.of();
    }

    /** The date with day and month exchanged. Any other cell stays as it is. */
    public static Cell restored(Cell cell) {
        return ISO_DATE.matcher(cell.text()).matches() ? Cell.of(LocalDate.parse(cell.text(), SWAPPED)) : cell;
    }
}
