package org.hito.results.importing;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.typed.DateRange;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.PeriodParts;

/** Finds the columns that would date the values differently than the proposed ones do. */
final class RivalDates {

    private static final int SAMPLE = 2_000;

    private final Sheet sheet;
    private final List<Sheet.Line> lines;

    RivalDates(Sheet sheet) {
        this.sheet = sheet;
        this.lines = sheet.lines().subList(0, Math.min(SAMPLE, sheet.lines().size()));
    }

    /** A date within its period contradicts nothing, and neither does one cut-off date for a whole series. */
    ColumnChoice choice(List<Integer> proposed, Stream<List<Integer>> others) {
        List<Optional<DateRange>> dates = read(proposed);
        boolean varies = dates.stream().flatMap(Optional::stream).distinct().count() > 1;
        Stream<List<Integer>> rivals = others.distinct().filter(columns -> {
            List<Optional<DateRange>> theirs = read(columns);
            return (!varies || theirs.stream().flatMap(Optional::stream).distinct().count() > 1)
                    && IntStream.range(0, lines.size()).anyMatch(it -> differ(dates.get(it), theirs.get(it)));
        });
        return new ColumnChoice(
                MeasurementField.DAY.name(),
                Stream.concat(Stream.of(proposed), rivals).toList());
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
