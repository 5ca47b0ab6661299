package org.hito.dashboard.report;

import java.time.LocalDate;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.dashboard.Achievements;
import org.hito.platform.problem.BadInput;
import org.jspecify.annotations.Nullable;

/**
 * The days that a report covers, both included. A period that is still running ends today.
 *
 * @param key the value of the parameter {@code period}; empty for freely chosen dates
 */
public record ReportPeriod(String key, LocalDate from, LocalDate to) {

    static final String LAST_TWELVE_MONTHS = "last-12-months";

    private static final Pattern KEY = Pattern.compile("(\\d{4})(?:-(H[12]|Q[1-4]|0[1-9]|1[0-2]))?");
    private static final int FIRST_YEAR = 1990;

    /** Reads the request parameters. By default, the period ends today and lasts twelve months. */
    public static ReportPeriod of(
            @Nullable String key, @Nullable LocalDate from, @Nullable LocalDate to, LocalDate today) {
        String name = key == null ? "" : key.strip();
        if (from == null && to == null) {
            return named(name.isEmpty() ? LAST_TWELVE_MONTHS : name, today);
        }
        if (!name.isEmpty()) {
            throw new BadInput("problem.report-period-twice");
        }
        LocalDate last = Objects.requireNonNullElse(to, today);
        return checked("", from == null ? Achievements.startOfLastTwelveMonths(last) : from, last, today);
    }

    /** The calendar year whose money the report shows. */
    public int year() {
        return to.getYear();
    }

    boolean endsYear() {
        return to.getDayOfYear() == to.lengthOfYear();
    }

    /** The query string that selects this period. */
    public String query() {
        return key.isEmpty() ? "from=" + from + "&to=" + to : "period=" + key;
    }

    private static ReportPeriod named(String key, LocalDate today) {
        if (key.equals(LAST_TWELVE_MONTHS)) {
            return new ReportPeriod(key, Achievements.startOfLastTwelveMonths(today), today);
        }
        Matcher parts = KEY.matcher(key);
        if (!parts.matches()) {
            throw new BadInput("problem.report-period-unknown");
        }
        String part = Objects.requireNonNullElse(parts.group(2), "Y1");
        int months = switch (part.charAt(0)) {
            case 'Y' -> 12;
            case 'H' -> 6;
            case 'Q' -> 3;
            default -> 1;
        };
        int number = Integer.parseInt(months == 1 ? part : part.substring(1));
        LocalDate from = LocalDate.of(Integer.parseInt(parts.group(1)), (number - 1) * months + 1, 1);
        return checked(key, from, from.plusMonths(months).minusDays(1), today);
    }

    private static ReportPeriod checked(String key, LocalDate from, LocalDate to, LocalDate today) {
        if (from.isAfter(to)) {
            throw new BadInput("problem.report-period-backwards");
        }
        if (from.isAfter(today) || from.getYear() < FIRST_YEAR) {
            throw new BadInput("problem.report-period-range", String.valueOf(FIRST_YEAR));
        }
        return new ReportPeriod(key, from, to.isAfter(today) ? today : to);
    }
}
