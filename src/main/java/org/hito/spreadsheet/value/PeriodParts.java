package org.hito.spreadsheet.value;

import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.typed.DateRange;
import org.hito.form.typed.FootnoteMarks;
import org.hito.form.typed.PeriodKind;
import org.hito.form.typed.PeriodParser;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Cell;

/**
 * Joins a date or period that a spreadsheet spreads over several cells, such as a year and a month, into one cell that
 * a {@link DateColumn} can parse.
 */
public final class PeriodParts {

    /** Separates parts that do not form a period. */
    static final String UNJOINED = " · ";

    private static final Map<String, PeriodKind> KINDS = Map.ofEntries(
            Map.entry("mes", PeriodKind.MONTH),
            Map.entry("month", PeriodKind.MONTH),
            Map.entry("mm", PeriodKind.MONTH),
            Map.entry("bimestre", PeriodKind.TWO_MONTHS),
            Map.entry("bimester", PeriodKind.TWO_MONTHS),
            Map.entry("trimestre", PeriodKind.QUARTER),
            Map.entry("trim", PeriodKind.QUARTER),
            Map.entry("quarter", PeriodKind.QUARTER),
            Map.entry("cuatrimestre", PeriodKind.FOUR_MONTHS),
            Map.entry("semestre", PeriodKind.SEMESTER),
            Map.entry("semester", PeriodKind.SEMESTER),
            Map.entry("half", PeriodKind.SEMESTER));

    private static final Pattern WEEKS = Pattern.compile("\\b(semanas?|quincenas?|weeks?|fortnights?)\\b");
    private static final Set<String> DAY_HEADINGS = Set.of("dia", "day");
    private static final Pattern NUMERAL =
            Pattern.compile("(?i)\\d{1,2}|iv|i{1,3}|vi?|primero?|segundo|tercero?|cuarto|quinto|sexto");
    /** Open data portals format a year as a number: "2,025". */
    private static final Pattern GROUPED_YEAR = Pattern.compile("^([12])[.,](\\d{3})$");

    private PeriodParts() {}

    public static boolean isYear(Cell cell) {
        return PeriodParser.wholeYear(cell.text()).isPresent();
    }

    public static boolean isPartOfYear(Cell cell) {
        return PeriodParser.isPartOfYear(cell.text());
    }

    /**
     * Joins a row's year with its month, quarter or semester, and with its day if there is one. Of several parts the shortest counts.
     * A missing part makes the result unreadable, so that a month's value is never dated as the whole year's.
     */
    public static Cell ofColumns(List<String> headings, List<Cell> cells) {
        if (cells.size() == 1) {
            return cells.get(0);
        }
        Optional<Integer> year = Optional.empty();
        Optional<String> day = Optional.empty();
        List<Cell> parts = new ArrayList<>();
        for (int i = 0; i < cells.size(); i++) {
            Cell cell = cells.get(i);
            Optional<Integer> asYear =
                    PeriodParser.wholeYear(GROUPED_YEAR.matcher(cell.text()).replaceFirst("$1$2"));
            if (year.isEmpty() && asYear.isPresent()) {
                year = asYear;
            } else if (DAY_HEADINGS.contains(NameNormaliser.of(headings.get(i))) && !DateColumn.isDate(cell)) {
                day = Optional.of(cell.text());
            } else {
                parts.add(labelled(cell, headings.get(i)));
            }
        }
        Optional<Cell> period = year.flatMap(it -> shortest(it, parts));
        return day.map(it -> period.flatMap(month -> withDay(month, it)))
                .orElse(period)
                .map(it -> withMarkOf(cells, it))
                .orElseGet(() -> unreadable(cells));
    }

    /** Joins the heading cells of a column, from the top. Captions above the period are skipped. */
    public static Cell ofHeading(List<Cell> parts) {
        Map<String, Cell> distinct = new LinkedHashMap<>();
        parts.stream().filter(it -> !it.blank()).forEach(it -> distinct.putIfAbsent(it.text(), it));
        String captions = String.join(" ", distinct.keySet());
        List<Cell> period = distinct.values().stream()
                .dropWhile(it -> !DateColumn.isDate(it) && !isPartOfYear(it))
                .toList();
        return ofColumns(Collections.nCopies(period.size(), captions), period);
    }

    /** The kind of period, if the heading names exactly one. */
    static Optional<PeriodKind> kindNamedBy(String heading) {
        List<PeriodKind> kinds = Stream.of(NameNormaliser.of(heading).split(" "))
                .flatMap(it -> Stream.ofNullable(KINDS.get(it)))
                .distinct()
                .toList();
        return kinds.size() == 1 ? Optional.of(kinds.get(0)) : Optional.empty();
    }

    /** Weeks and fortnights are numbered in too many ways to be dated. */
    static boolean namesWeeks(String heading) {
        return WEEKS.matcher(NameNormaliser.of(heading)).find()
                && kindNamedBy(heading).isEmpty();
    }

    private static String prefix(PeriodKind kind) {
        return switch (kind) {
            case MONTH -> "M";
            case TWO_MONTHS -> "bimestre ";
            case QUARTER -> "Q";
            case FOUR_MONTHS -> "cuatrimestre ";
            case SEMESTER -> "S";
        };
    }

    /** Turns "2" under "Semestre" into "S2". */
    private static Cell labelled(Cell part, String heading) {
        String text = FootnoteMarks.strip(part.text());
        if (namesWeeks(heading) && NUMERAL.matcher(text).matches()) {
            return Cell.of(heading + " " + text);
        }
        return kindNamedBy(heading)
                .filter(it -> NUMERAL.matcher(text).matches())
                .map(it -> Cell.of(prefix(it) + text))
                .orElse(part);
    }

    private static Optional<Cell> shortest(int year, List<Cell> parts) {
        // An unreadable part sorts first, which makes the whole period unreadable.
        return parts.stream()
                .map(it -> inYear(year, it))
                .min(Comparator.comparing(it ->
                        DateColumn.anyReading(it.text()).map(PeriodParts::days).orElse(0L)))
                .filter(DateColumn::isDate);
    }

    /** A part that repeats the year, such as "Nov 21 - Ene 22" under 2021, is already complete. */
    private static Cell inYear(int year, Cell part) {
        boolean complete = DateColumn.anyReading(part.text())
                .filter(it -> it.first().getYear() == year || it.last().getYear() == year)
                .isPresent();
        return complete ? part : Cell.of(year + "-" + FootnoteMarks.strip(part.text()));
    }

    private static Optional<Cell> withDay(Cell month, String day) {
        return DateColumn.anyReading(month.text())
                .filter(it -> days(it) == it.last().lengthOfMonth())
                .map(it -> Cell.of(YearMonth.from(it.last()) + "-" + day));
    }

    private static Cell withMarkOf(List<Cell> cells, Cell period) {
        return cells.stream().map(Cell::text).anyMatch(FootnoteMarks::isMarked)
                ? Cell.of(FootnoteMarks.strip(period.text()) + "*")
                : period;
    }

    private static Cell unreadable(List<Cell> cells) {
        return cells.stream().allMatch(NoValue::is)
                ? Cell.EMPTY
                : Cell.of(cells.stream().map(it -> it.blank() ? "?" : it.text()).collect(Collectors.joining(UNJOINED)));
    }

    private static long days(DateRange range) {
        return ChronoUnit.DAYS.between(range.first(), range.last()) + 1;
    }
}
