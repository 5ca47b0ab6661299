package org.hito.results.measurement;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hito.form.typed.TypedDay;
import org.hito.spreadsheet.table.Sheet;

/**
 * Which column of a sheet tells what. Where the heading of a column says nothing its cells do; a column that is headed by the name of
 * an indicator holds its values, and one that is headed by a year what was measured in it.
 */
final class LineLayout {

    private final Map<LineColumn, Integer> places = new EnumMap<>(LineColumn.class);
    private final Map<Integer, String> measured = new TreeMap<>();
    private final Map<Integer, String> periods = new TreeMap<>();
    private final Sheet sheet;

    /** @param indicators their names, plain */
    LineLayout(Sheet sheet, LineWords words, Set<String> indicators) {
        this.sheet = sheet;
        List<String> header = sheet.header();
        for (int i = 0; i < header.size(); i++) {
            LineColumn column = words.column(header.get(i));
            if (column != null) {
                places.putIfAbsent(column, i);
            } else if (indicators.contains(LineWords.key(header.get(i)))) {
                measured.put(i, header.get(i).strip());
            } else if (TypedDay.read(header.get(i)).isPresent()) {
                periods.put(i, header.get(i).strip());
            }
        }
        if (places.containsKey(LineColumn.VALUE)) {
            measured.clear();
        }
        if (places.containsKey(LineColumn.VALUE) || !measured.isEmpty()) {
            periods.clear();
        }
        if (measured.isEmpty()) {
            guess(LineColumn.INDICATOR, it -> indicators.contains(LineWords.key(it)));
        }
        if (!periods.isEmpty()) {
            guess(LineColumn.INDICATOR, it -> PastedLine.value(it).isEmpty());
            return;
        }
        guess(LineColumn.DAY, it -> TypedDay.read(it).isPresent());
        if (measured.isEmpty()) {
            guess(LineColumn.VALUE, it -> PastedLine.value(it).isPresent());
        }
    }

    /** The first column that nothing is known of and of which most cells fit. */
    private void guess(LineColumn column, Predicate<String> fits) {
        for (int i = 0; i < sheet.header().size() && !places.containsKey(column); i++) {
            int at = i;
            long fitting = sheet.lines().stream()
                    .filter(it -> !it.cell(at).isEmpty() && fits.test(it.cell(at)))
                    .count();
            if (!places.containsValue(at)
                    && !measured.containsKey(at)
                    && !periods.containsKey(at)
                    && 2 * fitting > sheet.lines().size()) {
                places.put(column, at);
            }
        }
    }

    /** The values of a line: one, or one for each indicator or year that has a column and something in it. */
    Stream<PastedLine> values(Sheet.Line line) {
        String indicator = cell(line, LineColumn.INDICATOR);
        String day = cell(line, LineColumn.DAY);
        if (!periods.isEmpty()) {
            return filled(periods, line).map(it -> value(line, indicator, it.getValue(), line.cell(it.getKey())));
        }
        return measured.isEmpty()
                ? Stream.of(cell(line, LineColumn.VALUE))
                        .filter(it -> !PastedLine.nothing(it))
                        .map(it -> value(line, indicator, day, it))
                : filled(measured, line).map(it -> value(line, it.getValue(), day, line.cell(it.getKey())));
    }

    private static Stream<Map.Entry<Integer, String>> filled(Map<Integer, String> columns, Sheet.Line line) {
        return columns.entrySet().stream()
                .filter(it -> !line.cell(it.getKey()).isEmpty() && !PastedLine.nothing(line.cell(it.getKey())));
    }

    private PastedLine value(Sheet.Line line, String indicator, String day, String amount) {
        return new PastedLine(
                line.number(),
                indicator,
                day,
                amount,
                cell(line, LineColumn.SOURCE),
                cell(line, LineColumn.FIRM),
                cell(line, LineColumn.TAX_ID));
    }

    /** Whether the cells of a column are days. */
    boolean days(int column) {
        return Objects.equals(places.get(LineColumn.DAY), column);
    }

    private String cell(Sheet.Line line, LineColumn column) {
        Integer place = places.get(column);
        return place == null ? "" : line.cell(place);
    }
}
