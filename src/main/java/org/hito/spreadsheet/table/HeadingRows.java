package org.hito.spreadsheet.table;

import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DayParser;
import org.hito.form.typed.PeriodKind;
import org.hito.form.typed.PeriodParser;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.table.Sheet.Line;

/**
 * Finds the rows of a sheet that hold its column headings. It starts at the row with the most headings that the
 * importer recognises, and adds a neighbouring row only if the layout shows that the two belong together.
 */
final class HeadingRows {

    private static final int MAX_ROWS = 4;
    private static final int LONGEST_PERIOD = 40;
    /** An unknown note does not change the layout: "2024 (miles)", "2025f". */
    private static final Pattern NOTE = Pattern.compile("[(\\[].*|(?<=\\d{4}) ?\\p{L}{1,2}$");

    private static final Pattern VALUE = Pattern.compile("\\P{L}++|[^@]++@.+");
    private static final Pattern TURN_OF_YEAR = Pattern.compile("(2|4|12) 0?1|0?1 (2|4|12)");
    private static final Pattern PERIOD_NUMBER = Pattern.compile("0?[1-9]|1[0-2]");

    private final List<Line> rows;
    private final ToIntFunction<List<String>> known;

    HeadingRows(List<Line> rows, ToIntFunction<List<String>> known) {
        this.rows = rows;
        this.known = known;
    }

    List<Line> detect() {
        int anchor = IntStream.range(0, Math.min(rows.size(), Sheet.MOST_TITLES))
                .boxed()
                .max(Comparator.comparingInt(it -> rank(rows.get(it))))
                .orElseThrow();
        int first = anchor;
        while (first > 0 && anchor - first < MAX_ROWS - 1 && groupsHeadings(rows.get(first - 1), rows.get(first))) {
            first--;
        }
        return extendedDownwards(first, anchor);
    }

    List<Line> startingAt(int number) {
        int first = IntStream.range(0, rows.size())
                .filter(it -> rows.get(it).number() == number)
                .findFirst()
                .orElseThrow(() -> new BadInput("problem.sheet-heading-row", number));
        List<Line> detected = detect();
        return detected.get(0).number() == number ? detected : extendedDownwards(first, first);
    }

    /** A merged title counts once, however many columns it covers. */
    int score(Line row) {
        return known.applyAsInt(
                row.typedCells().map(it -> it.copy() ? "" : it.text()).toList());
    }

    static boolean isYear(String text) {
        return text.length() <= LONGEST_PERIOD
                && PeriodParser.wholeYear(NOTE.matcher(text).replaceFirst("")).isPresent();
    }

    static boolean isPeriod(String text) {
        return isYear(text) || isPartOfYear(text);
    }

    /** A period with its year, such as "T1 2026". */
    private static boolean isDatedPeriod(String text) {
        return text.length() <= LONGEST_PERIOD
                && DayParser.read(text, DateOrder.DMY, PeriodKind.MONTH).isPresent();
    }

    private static boolean isPartOfYear(String text) {
        return text.length() <= LONGEST_PERIOD
                && PeriodParser.isPartOfYear(NOTE.matcher(text).replaceFirst(""));
    }

    /** Without any known heading, the first row with several cells wins. */
    private int rank(Line row) {
        int score = score(row);
        return score > 0 ? score + 1 : row.filled() > 1 && !row.words().endsWith(":") ? 1 : 0;
    }

    private List<Line> extendedDownwards(int first, int last) {
        int end = last + 1;
        while (end < rows.size() && end - first < MAX_ROWS && subdivides(rows.get(end), rows.get(end - 1))) {
            end++;
        }
        return rows.subList(first, end);
    }

    /** Whether the row above a heading row is part of the headings and not a title. */
    private boolean groupsHeadings(Line upper, Line lower) {
        if (mergedDownwards(upper, lower) || yearsAboveTheirParts(upper, lower)) {
            return true;
        }
        boolean title = upper.filled() == 1 && upper.firstColumn() <= lower.firstColumn();
        if (title || upper.words().endsWith(":") || upper.number() + 1 < lower.number()) {
            return false;
        }
        boolean onlyHeadingOfColumn =
                columns(upper).anyMatch(it -> lower.cell(it).isEmpty() && it < lower.width());
        boolean repeatsBelow = columns(lower)
                        .filter(it -> !lower.typed(it).copy())
                        .mapToObj(lower::cell)
                        .distinct()
                        .count()
                < lower.filled();
        boolean qualifiesPeriods = upper.firstColumn() > lower.firstColumn()
                && columns(upper).allMatch(it -> isYear(upper.cell(it)) || isPeriod(lower.cell(it)));
        return onlyHeadingOfColumn || repeatsBelow || qualifiesPeriods;
    }

    /** Whether the row below a heading row is part of the headings and not data. */
    private boolean subdivides(Line lower, Line upper) {
        if (mergedDownwards(upper, lower)) {
            return true;
        }
        if (hasValues(lower, upper)) {
            return false;
        }
        if (yearsAboveTheirParts(upper, lower) || yearsBelowTheirCaptions(upper, lower)) {
            return true;
        }
        int[] groups =
                columns(upper).filter(it -> spansNextColumn(upper, lower, it)).toArray();
        if (groups.length == 0) {
            // the middle one of three rows may have a single cell for each group
            return lower.firstColumn() > upper.firstColumn()
                    && (hasPartsOfYearBelow(lower) || isTurnOfYear(upper, lower));
        }
        int recognised = Math.max(score(lower), (int)
                columns(lower).filter(it -> isPeriod(lower.cell(it))).count());
        int[] leading = columns(upper)
                .filter(it -> it < groups[0] && !isYear(upper.cell(it)))
                .toArray();
        boolean leadingUndivided = IntStream.of(leading)
                .allMatch(it -> lower.cell(it).isEmpty() || lower.cell(it).equals(upper.cell(it)));
        if (!leadingUndivided) {
            return recognised == lower.filled();
        }
        boolean onlyUnderMergedGroups =
                upper.typed(groups[0] + 1).copy() && lower.width() <= groups[groups.length - 1] + 2;
        return isPeriod(upper.cell(groups[0]))
                || (leading.length > 0 && isDatedPeriod(upper.cell(groups[0])))
                || recognised * 2L > lower.filled()
                || leading.length > 0 && (recognised > 0 || onlyUnderMergedGroups);
    }

    /** The last period of one year beside the first of the next leaves no merged heading: "4" and "1" under 2024 and 2025. */
    private boolean isTurnOfYear(Line upper, Line lower) {
        return rows.indexOf(lower) + 1 < rows.size()
                && columns(lower).allMatch(it -> isYear(upper.cell(it)))
                && TURN_OF_YEAR.matcher(String.join(" ", lower.cells()).strip()).matches();
    }

    private boolean hasPartsOfYearBelow(Line row) {
        int next = rows.indexOf(row) + 1;
        return next < rows.size() && isPartOfYear(rows.get(next).cell(row.firstColumn()));
    }

    private static boolean spansNextColumn(Line upper, Line lower, int column) {
        String next = upper.cell(column + 1);
        Cell below = lower.typed(column + 1);
        return (next.isEmpty() || next.equals(upper.cell(column)))
                && !lower.cell(column).isEmpty()
                && !below.blank()
                && !below.copy();
    }

    private static boolean mergedDownwards(Line upper, Line lower) {
        return columns(lower)
                .anyMatch(it -> lower.typed(it).copy() && lower.cell(it).equals(upper.cell(it)));
    }

    private static boolean yearsAboveTheirParts(Line upper, Line lower) {
        return columns(upper).anyMatch(it -> isYear(upper.cell(it)) && isPartOfYear(lower.cell(it)));
    }

    /** The row has nothing but years, and leaves the first column empty. */
    private static boolean yearsBelowTheirCaptions(Line upper, Line lower) {
        return lower.firstColumn() > upper.firstColumn()
                && lower.filled() > 1
                && lower.width() >= upper.width()
                && columns(lower).allMatch(it -> isYear(lower.cell(it)));
    }

    /** Numbers can be headings too: years under a caption, and the numbers of months or quarters under a year. */
    private static boolean hasValues(Line lower, Line upper) {
        boolean underYears = columns(upper).anyMatch(it -> isYear(upper.cell(it)));
        return columns(lower)
                .mapToObj(lower::cell)
                .filter(it -> VALUE.matcher(it).matches() && !it.equals("%"))
                .anyMatch(it -> underYears ? !PERIOD_NUMBER.matcher(it).matches() : !isYear(it));
    }

    private static IntStream columns(Line row) {
        return IntStream.range(0, row.width()).filter(it -> !row.cell(it).isEmpty());
    }
}
