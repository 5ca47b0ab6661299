package org.hito.dashboard.calendar.web;

import static java.util.stream.Collectors.groupingBy;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.format.TextStyle;
import java.time.temporal.TemporalAdjusters;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.hito.dashboard.calendar.CalendarItem;

/**
 * A month as whole weeks from Monday to Sunday.
 *
 * @param weekdays the short names of the weekdays
 * @param days the days of the month that have entries, for the list view
 */
record CalendarMonth(YearMonth month, List<String> weekdays, List<List<Day>> weeks, List<Day> days) {

    private static final int WEEK = 7;

    /**
     * @param inside whether the day belongs to this month and not to an adjacent one
     * @param free whether it is a non-working day
     */
    record Day(LocalDate date, boolean inside, boolean today, boolean free, List<CalendarItem> items) {}

    static LocalDate first(YearMonth month) {
        return month.atDay(1).with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
    }

    static LocalDate last(YearMonth month) {
        return month.atEndOfMonth().with(TemporalAdjusters.nextOrSame(DayOfWeek.SUNDAY));
    }

    static CalendarMonth of(
            YearMonth month, List<CalendarItem> all, LocalDate today, Predicate<LocalDate> working, Locale language) {
        Map<LocalDate, List<CalendarItem>> byDay = all.stream().collect(groupingBy(CalendarItem::day));
        List<Day> days = first(month)
                .datesUntil(last(month).plusDays(1))
                .map(it -> new Day(
                        it,
                        YearMonth.from(it).equals(month),
                        it.equals(today),
                        !working.test(it),
                        byDay.getOrDefault(it, List.of())))
                .toList();
        return new CalendarMonth(
                month,
                Arrays.stream(DayOfWeek.values())
                        .map(it -> it.getDisplayName(TextStyle.SHORT_STANDALONE, language))
                        .toList(),
                IntStream.range(0, days.size() / WEEK)
                        .mapToObj(it -> days.subList(it * WEEK, (it + 1) * WEEK))
                        .toList(),
                days.stream().filter(it -> it.inside() && !it.items().isEmpty()).toList());
    }
}
