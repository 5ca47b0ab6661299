package org.hito.results.importing;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.typed.DateRange;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.PeriodParts;

/**
 * Finds other date columns in an uploaded sheet of measurements that disagree with the proposed ones, so that the user can
 * choose between them.
 */
final class AlternativeDateColumns {

    private static final int SAMPLE = 2_000;
    private static final int MAX_COLUMNS = 5;

    private final Sheet sheet;
    private final List<Sheet.Line> lines;

    AlternativeDateColumns(Sheet sheet) {
        this.sheet = sheet;
        this.lines = sheet.lines().subList(0, Math.min(SAMPLE, sheet.lines().size()));
    }

    /** A date within its period contradicts nothing, and neither does one cut-off date for a whole series. */
    ColumnChoice choice(List<Integer> proposed, Stream<List<Integer>> others) {
        List<Optional<DateRange>> dates = read(proposed);
        boolean varies = dates.stream().flatMap(Optional::stream).distinct().count() > 1;
        Stream<List<Integer>> rivals = others.distinct().filter(columns -> {
            List<Optional<DateRange>> theirs = read(columns);
            return (!varies
                            || theirs.stream()
                                            .flatMap(Optional::stream)
                                            .distinct()
                                            .count()
                                    > 1)
                    && IntStream.range(0, lines.size()).anyMatch(it -> differ(dates.get(it), theirs.get(it)));
        });
        return new ColumnChoice(
                MeasurementField.DAY.name(),
                Stream.concat(Stream.of(proposed), rivals).toList());
    }

    /** The rows whose date is outside the month or quarter that an unused column names. Without a year it is no choice. */
    static Stream<Integer> outsideTheirMonth(
            MappedSheet mapped, MeasurementHeadings headings, List<SheetValue> values) {
        Sheet sheet = mapped.sheet();
        Map<Integer, LocalDate> dates = new HashMap<>();
        values.forEach(value -> dates.computeIfAbsent(value.row(), it -> value.date()));
        DateColumn reader = DateColumn.of("", List.of(), null, null);
        return IntStream.range(0, sheet.header().size())
                .filter(it -> mapped.field(it) == null
                        && !mapped.has(MeasurementField.PERIOD_VALUES.name())
                        && headings.suggestsDate(sheet.header().get(it)))
                .limit(MAX_COLUMNS)
                .boxed()
                .flatMap(column -> sheet.lines().stream().filter(line -> {
                    LocalDate date = dates.get(line.number());
                    if (date == null || !PeriodParts.isPartOfYear(line.typed(column))) {
                        return false;
                    }
                    Cell period = PeriodParts.ofColumns(
                            List.of("", sheet.header().get(column)),
                            List.of(Cell.of(String.valueOf(date.getYear())), line.typed(column)));
                    return differ(
                            Optional.of(DateRange.of(date)),
                            Optional.ofNullable(reader.read(period).value()));
                }))
                .map(Sheet.Line::number);
    }

    private static boolean differ(Optional<DateRange> one, Optional<DateRange> other) {
        return one.isPresent()
                && other.isPresent()
                && (one.get().last().isBefore(other.get().first())
                        || other.get().last().isBefore(one.get().first()));
    }

    private List<Optional<DateRange>> read(List<Integer> columns) {
        List<String> headings = columns.stream().map(sheet.header()::get).toList();
        List<Cell> cells = lines.stream()
                .map(line -> PeriodParts.ofColumns(
                        headings, columns.stream().map(line::typed).toList()))
                .toList();
        DateColumn reader = DateColumn.of(headings.get(0), cells, null, null);
        return cells.stream()
                .map(it -> Optional.ofNullable(reader.read(it).value()))
                .toList();
    }
}
