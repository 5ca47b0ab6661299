package org.hito.organisation.overview;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.organisation.overview.Glance.Mark;
import org.hito.organisation.overview.Glance.Year;

/** Whole years up to today, as a line on which days have their place. */
final class Timeline {

    /** Fewer would make one busy month look like a life. */
    private static final int YEARS = 3;

    /** As many years as are written side by side on a phone. */
    private static final int NAMED = 5;

    private static final int SMALLEST = 4;
    private static final int LARGEST = 9;

    private final LocalDate first;
    private final LocalDate today;

    Timeline(Collection<LocalDate> days, LocalDate today) {
        this.today = today;
        this.first = days.stream()
                .min(LocalDate::compareTo)
                .filter(it -> it.getYear() < today.getYear() - YEARS + 1)
                .orElse(today.minusYears(YEARS - 1L))
                .withDayOfYear(1);
    }

    List<Year> years() {
        int years = today.getYear() - first.getYear() + 1;
        int step = (years + NAMED - 1) / NAMED;
        return IntStream.range(0, years)
                .mapToObj(it -> new Year(first.getYear() + it, at(first.plusYears(it)), it % step == 0))
                .toList();
    }

    /** Months in which something happened; what is still to come is left out. */
    List<Mark> marks(Collection<LocalDate> days) {
        return days.stream()
                .filter(it -> !it.isAfter(today))
                .collect(Collectors.groupingBy(YearMonth::from, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(it -> new Mark(at(it.getKey().atDay(1)), (int) Math.min(LARGEST, SMALLEST + it.getValue() - 1)))
                .toList();
    }

    private double at(LocalDate day) {
        double whole = ChronoUnit.DAYS.between(first, today.plusMonths(1));
        return Math.round(1000 * ChronoUnit.DAYS.between(first, day) / whole) / 10.0;
    }
}
