package org.hito.dashboard.calendar;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.jdbc.core.simple.JdbcClient.StatementSpec;

/**
 * The date range and the limit of a query for calendar entries. The range is queried as one span or, to limit the
 * entries of each day, as one span per day.
 *
 * @param most the maximum number of entries of one kind per span
 */
record CalendarQuery(LocalDate from, LocalDate to, int most, boolean daily) {

    private static final int ALL = Integer.MAX_VALUE;

    /** The spans as an SQL table of dates and instants; the end instant is exclusive. {@link #bind} sets its parameters. */
    static final String SPANS =
            "unnest(:firsts::date[], :lasts::date[], :begins::timestamptz[], :ends::timestamptz[]) AS span (first, last, begins, ends)";

    static CalendarQuery unlimited(LocalDate from, LocalDate to) {
        return new CalendarQuery(from, to, ALL, false);
    }

    /** One span with all days up to this one. */
    static CalendarQuery until(LocalDate last, int most) {
        return new CalendarQuery(LocalDate.EPOCH, last, most, false);
    }

    List<LocalDate> firstDays() {
        return daily ? from.datesUntil(to.plusDays(1)).toList() : List.of(from);
    }

    List<LocalDate> lastDays() {
        return daily ? firstDays() : List.of(to);
    }

    StatementSpec bind(StatementSpec statement, CommunityCalendar calendar) {
        return statement
                .param("firsts", texts(firstDays().stream(), it -> it))
                .param("lasts", texts(lastDays().stream(), it -> it))
                .param("begins", texts(firstDays().stream(), calendar::startOf))
                .param("ends", texts(lastDays().stream(), it -> calendar.startOf(it.plusDays(1))))
                .param("most", most);
    }

    private static String[] texts(Stream<LocalDate> days, Function<LocalDate, Object> moment) {
        return days.map(moment).map(Object::toString).toArray(String[]::new);
    }
}
