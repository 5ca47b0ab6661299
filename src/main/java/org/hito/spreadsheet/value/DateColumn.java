package org.hito.spreadsheet.value;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.DayParser;
import org.hito.form.typed.FootnoteMarks;
import org.hito.form.typed.PeriodKind;
import org.hito.form.typed.PeriodParser;
import org.hito.spreadsheet.table.Cell;
import org.jspecify.annotations.Nullable;

/**
 * Parses the dates and periods of a spreadsheet column. All its cells use the same order of day and month, and the same
 * meaning of {@code 2025-2} (such as month or quarter).
 */
public final class DateColumn {

    private static final LocalDate START_OF_1904 = LocalDate.of(1904, 1, 1);

    private static final Pattern NUMBERED_WEEK = Pattern.compile(
            "(?i)\\d{4}[ /.-]*[swq]?\\d{1,2}(?<!^\\d{5})|[swq]?\\d{1,2}[ /.-]+\\d{4}|\\d{4}[ /.-]+[iv]+");

    /** The time of day in a spreadsheet's count of days. */
    private static final Pattern TIME_OF_SERIAL = Pattern.compile("(?<=^[3-6]\\d{4})[.,]\\d+$");

    private static final Pattern UNSEPARATED = Pattern.compile("([0-3]?\\d)([0-3]\\d)(20\\d\\d)");

    private final ColumnFormat<DateOrder> order;
    private final ColumnFormat<PeriodKind> periodKind;
    private final boolean weeks;
    private final boolean local;
    private final boolean swapped;

    private DateColumn(
            ColumnFormat<DateOrder> order,
            ColumnFormat<PeriodKind> periodKind,
            boolean weeks,
            boolean local,
            boolean swapped) {
        this.local = local;
        this.swapped = swapped;
        this.weeks = weeks;
        this.order = order;
        this.periodKind = periodKind;
    }

    /** Unless it is answered or settled, the day comes first, {@code 2025-2} is a month and {@code 2025-II} is a quarter. */
    public static DateColumn of(
            String heading, List<Cell> cells, @Nullable DateOrder order, @Nullable PeriodKind kind) {
        return of(heading, List.of(), cells, order, kind);
    }

    /** @param context other headings and the titles of the sheet, which may mention the length of its periods */
    public static DateColumn of(
            String heading,
            List<String> context,
            List<Cell> cells,
            @Nullable DateOrder order,
            @Nullable PeriodKind kind) {
        List<String> texts = cells.stream()
                .filter(it -> it.date() == null)
                .map(Cell::text)
                .distinct()
                .map(FootnoteMarks::strip)
                .map(DateColumn::withSeparators)
                .toList();
        return new DateColumn(
                ColumnFormat.decide(
                        texts,
                        List.of(DateOrder.values()),
                        order,
                        (text, it) -> DayParser.read(text, it, PeriodKind.MONTH).map(DateRange::last),
                        ValueText::date),
                new PeriodKindDetector(texts).decide(heading, context, kind),
                PeriodParts.namesWeeks(heading),
                LocalNotation.fitsDates(texts),
                false);
    }

    /** The same reader for a column whose stored dates have {@link SwappedDates day and month swapped}. */
    public DateColumn restoringSwapped() {
        return new DateColumn(order, periodKind, weeks, local, true);
    }

    /** Whether the dates look like the {@link LocalNotation}. */
    public boolean looksLocal() {
        return local && order.value() == DateOrder.DMY;
    }

    /** Whether the cell is a date or a period under any convention. */
    public static boolean isDate(Cell cell) {
        return cell.date() != null || anyReading(cell.text()).isPresent();
    }

    static Optional<DateRange> anyReading(String marked) {
        String text = FootnoteMarks.strip(marked);
        return DayParser.read(text, DateOrder.DMY, PeriodKind.MONTH)
                .or(() -> DayParser.read(text, DateOrder.MDY, PeriodKind.MONTH))
                .or(() -> text.indexOf('V') < 0 && text.indexOf('v') < 0
                        ? Optional.empty()
                        : DayParser.read(text, DateOrder.DMY, PeriodKind.TWO_MONTHS));
    }

    public ColumnFormat<DateOrder> order() {
        return order;
    }

    public ColumnFormat<PeriodKind> periodKind() {
        return periodKind;
    }

    public Reading<DateRange> read(Cell given) {
        Cell written = swapped && given.type() == Cell.Type.DATE ? SwappedDates.restored(given) : given;
        Cell cell = new Cell(TIME_OF_SERIAL.matcher(written.text()).replaceFirst(""), written.type(), written.copy());
        LocalDate stored = cell.type() == Cell.Type.NUMBER_1904 && DayParser.isSerial(cell.text())
                ? START_OF_1904.plusDays(Long.parseLong(cell.text()))
                : cell.date();
        if (stored != null) {
            LocalDate first = cell.type() == Cell.Type.MONTH ? stored.withDayOfMonth(1) : stored;
            return Reading.of(new DateRange(first, stored), false);
        }
        // A workbook stores January (2025.1) and October (2025.10) as the same number.
        if (cell.number() != null
                && periodKind.value() == PeriodKind.MONTH
                && cell.text().endsWith(".1")) {
            return Reading.unread(cell, ValueError.NOT_A_DATE);
        }
        String text = FootnoteMarks.strip(cell.text());
        if (weeks && NUMBERED_WEEK.matcher(text).matches()) {
            return Reading.unread(cell, ValueError.NUMBERED_WEEK);
        }
        return DayParser.read(withSeparators(text), order.value(), periodKind.value())
                .map(it -> Reading.of(it, !text.equals(cell.text())))
                .orElseGet(() -> Reading.unread(cell, errorOf(text)));
    }

    /** A bank writes 6 April 2026 as 06042026, and a spreadsheet then drops its zero. */
    private static String withSeparators(String text) {
        Matcher parts = UNSEPARATED.matcher(text);
        return parts.matches() && anyReading(text).isEmpty() ? parts.replaceFirst("$1/$2/$3") : text;
    }

    private static ValueError errorOf(String text) {
        if (text.contains(PeriodParts.UNJOINED)) {
            return ValueError.INCOMPLETE_PERIOD;
        }
        if (anyReading(text).isEmpty()) {
            return PeriodParser.isPartOfYear(text) ? ValueError.MISSING_YEAR : ValueError.NOT_A_DATE;
        }
        return PeriodParser.numeral(text).isPresent() ? ValueError.OTHER_PERIOD_KIND : ValueError.OTHER_DATE_ORDER;
    }
}
