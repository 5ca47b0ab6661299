package org.hito.spreadsheet.value;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.Marks;
import org.hito.form.typed.PeriodKind;
import org.hito.form.typed.TypedDay;
import org.hito.form.typed.TypedPeriod;
import org.hito.spreadsheet.table.Cell;
import org.jspecify.annotations.Nullable;

/** Reads the dates and periods of a column with one order of day and month, and one meaning of {@code 2025-2}. */
public final class DateColumn {

    private static final LocalDate START_OF_1904 = LocalDate.of(1904, 1, 1);

    private final Convention<DateOrder> order;
    private final Convention<PeriodKind> periodKind;

    private DateColumn(Convention<DateOrder> order, Convention<PeriodKind> periodKind) {
        this.order = order;
        this.periodKind = periodKind;
    }

    /** Unless it is answered or settled, the day comes first, {@code 2025-2} is a month and {@code 2025-II} is a quarter. */
    public static DateColumn of(
            String heading, List<Cell> cells, @Nullable DateOrder order, @Nullable PeriodKind kind) {
        List<String> texts = cells.stream()
                .filter(it -> it.date() == null)
                .map(Cell::text)
                .distinct()
                .map(Marks::strip)
                .toList();
        return new DateColumn(
                Convention.decide(
                        texts,
                        List.of(DateOrder.values()),
                        order,
                        (text, it) -> TypedDay.read(text, it, PeriodKind.MONTH).map(DateRange::last),
                        ValueText::date),
                decideKind(heading, texts, kind));
    }

    private static Convention<PeriodKind> decideKind(String heading, List<String> texts, @Nullable PeriodKind answer) {
        Map<TypedPeriod.Numeral, List<String>> numbered = new EnumMap<>(TypedPeriod.Numeral.class);
        texts.forEach(
                text -> TypedPeriod.numeral(text).ifPresent(it -> numbered.computeIfAbsent(it, key -> new ArrayList<>())
                        .add(text)));
        List<String> periods = numbered.values().stream().flatMap(List::stream).toList();
        List<PeriodKind> options = numbered.keySet().equals(Set.of(TypedPeriod.Numeral.ROMAN))
                ? List.of(PeriodKind.QUARTER, PeriodKind.SEMESTER)
                : List.of(PeriodKind.values());
        Convention<PeriodKind> byCells = Convention.decide(
                periods,
                options,
                answer,
                (text, it) -> TypedDay.read(text, DateOrder.DMY, it).map(DateRange::last),
                ValueText::date);
        if (!byCells.assumed()) {
            return byCells;
        }
        // Months are often padded with a zero. Quarters and semesters rarely are, and then they start again each year.
        boolean paddedMonths = numbered.containsKey(TypedPeriod.Numeral.TWO_DIGITS) && inOneYear(periods);
        return PeriodParts.kindNamedBy(heading)
                .or(() -> paddedMonths ? Optional.of(PeriodKind.MONTH) : Optional.empty())
                .filter(byCells.readings(Locale.ROOT)::containsKey)
                .map(it -> Convention.of(it, Convention.Basis.SETTLED))
                .orElse(byCells);
    }

    private static boolean inOneYear(List<String> periods) {
        return periods.stream()
                        .flatMap(it -> anyReading(it).stream())
                        .map(it -> it.last().getYear())
                        .distinct()
                        .count()
                == 1;
    }

    /** Whether the cell is a date or a period under any convention. */
    public static boolean isDate(Cell cell) {
        return cell.date() != null || anyReading(cell.text()).isPresent();
    }

    static Optional<DateRange> anyReading(String marked) {
        String text = Marks.strip(marked);
        return TypedDay.read(text, DateOrder.DMY, PeriodKind.MONTH)
                .or(() -> TypedDay.read(text, DateOrder.MDY, PeriodKind.MONTH));
    }

    public Convention<DateOrder> order() {
        return order;
    }

    public Convention<PeriodKind> periodKind() {
        return periodKind;
    }

    public Reading<DateRange> read(Cell cell) {
        LocalDate stored = cell.type() == Cell.Type.NUMBER_1904 && TypedDay.isSerial(cell.text())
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
        String text = Marks.strip(cell.text());
        return TypedDay.read(text, order.value(), periodKind.value())
                .map(it -> Reading.of(it, !text.equals(cell.text())))
                .orElseGet(() -> Reading.unread(cell, errorOf(text)));
    }

    private static ValueError errorOf(String text) {
        if (text.contains(PeriodParts.UNJOINED)) {
            return ValueError.INCOMPLETE_PERIOD;
        }
        if (anyReading(text).isEmpty()) {
            return TypedPeriod.isPartOfYear(text) ? ValueError.MISSING_YEAR : ValueError.NOT_A_DATE;
        }
        return TypedPeriod.numeral(text).isPresent() ? ValueError.OTHER_PERIOD_KIND : ValueError.OTHER_DATE_ORDER;
    }
}
