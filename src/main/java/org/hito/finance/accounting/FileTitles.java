package org.hito.finance.accounting;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.DayParser;
import org.hito.form.typed.PeriodKind;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.NumberColumn;
import org.jspecify.annotations.Nullable;

/** What the rows above the headings of an accounting file state: its period and its balances. */
final class FileTitles {

    private static final Pattern DAY_AND_MONTH = Pattern.compile("\\d{1,2}([/ -])(\\d{1,2}|\\p{L}{3,10})");
    private static final Pattern DATE =
            Pattern.compile("\\b(\\d{4}[/-]\\d{1,2}[/-]\\d{1,2}|\\d{1,2}[/-]\\d{1,2}[/-]\\d{4})\\b");
    private static final Pattern YEAR = Pattern.compile("(?<![\\d.,-])20\\d{2}(?![\\d.,-])");

    private final List<Sheet.Line> lines;
    private final String text;
    private final @Nullable DateRange period;

    FileTitles(Sheet sheet) {
        lines = sheet.skipped().stream()
                .filter(it -> it.number() < sheet.headingRow())
                .limit(Sheet.MOST_TITLES)
                .toList();
        text = lines.stream().flatMap(it -> it.cells().stream().distinct()).collect(Collectors.joining(" "));
        period = period(text);
    }

    private static @Nullable DateRange period(String text) {
        List<LocalDate> days = DATE.matcher(text)
                .results()
                .flatMap(it -> day(it.group(), DateOrder.DMY).stream())
                .distinct()
                .sorted()
                .toList();
        if (days.size() > 1) {
            return new DateRange(days.get(0), days.getLast());
        }
        if (days.size() == 1) {
            // A single date is that of the cut-off or of the printing.
            return new DateRange(days.get(0).minusMonths(6), days.get(0));
        }
        List<Integer> years = YEAR.matcher(text)
                .results()
                .map(it -> Integer.valueOf(it.group()))
                .distinct()
                .toList();
        return years.size() == 1
                ? new DateRange(LocalDate.of(years.get(0), 1, 1), LocalDate.of(years.get(0), 12, 31))
                : null;
    }

    /** Gives a date such as {@code 15/07} the one year that puts it within the period. */
    Optional<LocalDate> withYear(String written, DateOrder order) {
        Matcher parts = DAY_AND_MONTH.matcher(written);
        DateRange range = period;
        if (range == null || !parts.matches()) {
            return Optional.empty();
        }
        List<LocalDate> fitting = IntStream.rangeClosed(
                        range.first().getYear(), range.last().getYear())
                .limit(3)
                .boxed()
                .flatMap(it -> day(written + parts.group(1) + it, order).stream())
                .filter(it -> !it.isBefore(range.first()) && !it.isAfter(range.last()))
                .toList();
        return fitting.stream().filter(it -> fitting.size() == 1).findFirst();
    }

    private static Optional<LocalDate> day(String written, DateOrder order) {
        return DayParser.read(written, order, PeriodKind.MONTH).map(DateRange::last);
    }

    String text() {
        return text.strip();
    }

    /** Statements print their titles again on each page. */
    boolean isRepeatedBy(Sheet.Line line) {
        return lines.stream()
                .anyMatch(it -> it.words().equals(line.words()) && it.cells().equals(line.cells()));
    }

    /** The number beside or below a label such as "Saldo anterior". */
    Optional<Cell> stated(FileRow.Role balance) {
        return IntStream.range(0, lines.size())
                .boxed()
                .flatMap(row -> IntStream.range(0, lines.get(row).width())
                        .boxed()
                        .filter(it -> RowWording.of(lines.get(row).cell(it)).equals(Optional.of(balance)))
                        .flatMap(it -> Stream.of(
                                lines.get(row).typed(it + 1),
                                row + 1 < lines.size() ? lines.get(row + 1).typed(it) : Cell.EMPTY)))
                .filter(NumberColumn::isNumber)
                .findFirst();
    }
}
