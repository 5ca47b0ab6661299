package org.hito.spreadsheet.value;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.spreadsheet.table.Cell;

/**
 * Recognises the community's own notation, in which {@code 05/03/2026} is in March and {@code 1.250} is over a thousand. Such
 * cells raise a question only if something in their file points to another notation.
 */
public final class LocalNotation {

    private static final Pattern ENGLISH_HEADING = Pattern.compile(
            "(?i)\\b(date|day|period|year|month|value|amount|indicator|name|debit|credit|start|end|target|budget)\\b");
    private static final Pattern NUMERIC_DATE = Pattern.compile("(\\d{1,2})[/-](\\d{1,2})[/-]\\d{2,4}( .*)?");
    private static final Pattern ENGLISH_TIME = Pattern.compile("\\b[AP]M\\b");
    private static final Pattern THREE_DECIMALS = Pattern.compile("\\D*\\d{1,3}\\.\\d\\d[1-9]\\D*");
    private static final int SHORTEST_SERIES = 3;

    private LocalNotation() {}

    public static boolean fitsHeadings(List<String> headings) {
        return headings.stream().noneMatch(ENGLISH_HEADING.asPredicate());
    }

    /** Programs that put the month first write {@code 3/4/2026} without zeros, or add a time with AM or PM. */
    static boolean fitsDates(List<String> texts) {
        List<Matcher> dates = texts.stream()
                .map(NUMERIC_DATE::matcher)
                .filter(Matcher::matches)
                .toList();
        boolean padded = dates.stream()
                        .allMatch(it -> it.group(1).length() == 2 && it.group(2).length() == 2)
                || dates.stream()
                        .anyMatch(
                                it -> it.group(1).startsWith("0") || it.group(2).startsWith("0"));
        return padded && texts.stream().noneMatch(ENGLISH_TIME.asPredicate()) && !isMonthFirstSeries(dates);
    }

    /** Whether the dates would be the first days of several months, or several days of one month, with the month first. */
    private static boolean isMonthFirstSeries(List<Matcher> dates) {
        Set<Integer> first = parts(dates, 1);
        Set<Integer> second = parts(dates, 2);
        return (second.equals(Set.of(1)) && first.size() >= SHORTEST_SERIES)
                || (first.size() == 1 && !first.contains(1) && second.size() >= SHORTEST_SERIES);
    }

    private static Set<Integer> parts(List<Matcher> dates, int group) {
        return dates.stream().map(it -> Integer.valueOf(it.group(group))).collect(Collectors.toSet());
    }

    /** For a rate or an index, {@code 6.164} may be about six. Nobody writes six and a quarter as {@code 6.250} throughout. */
    public static boolean mayHaveThreeDecimals(List<Cell> cells) {
        return cells.stream().map(Cell::text).anyMatch(THREE_DECIMALS.asMatchPredicate());
    }
}
