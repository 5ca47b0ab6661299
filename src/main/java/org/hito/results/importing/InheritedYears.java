package org.hito.results.importing;

import java.time.LocalDate;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.form.typed.DateRange;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.value.Reading;

/**
 * Detects imported periods whose year may be wrong because it was copied from an earlier cell, such as the Jan in "2024:
 * Nov, Dec, Jan".
 */
final class InheritedYears {
    private static final int HALF_YEAR = 6;

    /** @param direction 1 for ascending periods, -1 for descending ones, 0 while unknown */
    private record Run(LocalDate last, int direction, boolean wrapped) {

        Run next(LocalDate day) {
            int months = day.getMonthValue() - last.getMonthValue();
            boolean turns = months * direction < 0 || months < -HALF_YEAR;
            return new Run(day, direction == 0 ? Integer.signum(months) : direction, wrapped || turns);
        }
    }

    private final Map<List<String>, Run> runs = new HashMap<>();

    private final Map<Integer, BitSet> doubtfulColumnsByRow = new HashMap<>();

    /** @param places with the gaps, which show that IV and I of a descending series are in the same year */
    InheritedYears(Stream<ValueCell> places, Function<Cell, Reading<DateRange>> periods) {
        places.forEachOrdered(place -> {
            DateRange range = periods.apply(place.period()).value();
            if (range != null && wraps(place, range.last())) {
                doubtfulColumnsByRow
                        .computeIfAbsent(place.row(), it -> new BitSet())
                        .set(column(place));
            }
        });
    }

    boolean isDoubtful(ValueCell cell) {
        BitSet columns = doubtfulColumnsByRow.get(cell.row());
        return columns != null && columns.get(column(cell));
    }

    private static int column(ValueCell cell) {
        return Objects.requireNonNullElse(cell.column(), 0);
    }

    private boolean wraps(ValueCell cell, LocalDate day) {
        List<String> series = List.of(cell.series(), cell.group(), cell.firm(), cell.taxId());
        Run before = runs.get(series);
        Run run = before != null && cell.period().copy() && before.last().getYear() == day.getYear()
                ? before.next(day)
                : new Run(day, 0, false);
        runs.put(series, run);
        return run.wrapped();
    }
}
