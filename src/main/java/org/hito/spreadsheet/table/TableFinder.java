package org.hito.spreadsheet.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.IgnoredPart.Kind;
import org.hito.spreadsheet.table.Sheet.Line;
import org.jspecify.annotations.Nullable;

/** Divides the rows of a sheet into headings, data and the parts that are left out. */
final class TableFinder {

    private final Grid grid;
    private final ToIntFunction<List<String>> known;
    private final HeadingRows finder;
    private final List<IgnoredPart> left = new ArrayList<>();

    TableFinder(Grid grid, ToIntFunction<List<String>> known) {
        this.grid = grid;
        this.known = known;
        this.finder = new HeadingRows(grid.rows(), known);
    }

    Sheet find(@Nullable Integer headingRow) {
        List<Line> rows = grid.rows();
        if (width(rows) > Sheet.MAX_COLUMNS) {
            throw new TooLarge("problem.sheet-columns", Sheet.MAX_COLUMNS);
        }
        List<Line> headings = headings(headingRow);
        int first = headings.isEmpty() ? 0 : rows.indexOf(headings.get(0));
        leaveOut(Kind.TITLE, rows.subList(0, first));
        List<Line> data = data(headings, rows.subList(first + headings.size(), rows.size()));
        if (data.size() > Sheet.MAX_LINES) {
            throw new TooLarge("problem.sheet-lines", Sheet.MAX_LINES);
        }
        left.sort(Comparator.comparingInt(IgnoredPart::line));
        return sheet(headings, data);
    }

    private List<Line> headings(@Nullable Integer headingRow) {
        if (grid.rows().isEmpty() || Objects.equals(headingRow, 0)) {
            return List.of();
        }
        return headingRow == null ? finder.detect() : finder.startingAt(headingRow);
    }

    private List<Line> data(List<Line> headings, List<Line> below) {
        List<Line> rows = withoutOtherHeadings(headings, below);
        int end = NonDataRows.startOfFootnotes(rows);
        leaveOut(Kind.FOOTNOTE, rows.subList(end, rows.size()));
        int width = headings.stream().anyMatch(it -> it.filled() > 1) ? width(headings) : 0;
        List<Line> data = without(Kind.FOOTNOTE, rows.subList(0, end), it -> NonDataRows.isNote(it, width));
        // a published series may consist of nothing but its total
        boolean onlyTotals = data.stream().allMatch(it -> NonDataRows.isTotal(it) && it.filled() > 2);
        return onlyTotals ? data : without(Kind.TOTAL, data, NonDataRows::isTotal);
    }

    /** Skips repeated headings, and stops at different ones: the rows below those would be read under the wrong columns. */
    private List<Line> withoutOtherHeadings(List<Line> headings, List<Line> rows) {
        if (headings.isEmpty()) {
            return rows;
        }
        List<List<String>> texts = texts(headings);
        Set<String> cellTexts = texts.stream().flatMap(List::stream).collect(Collectors.toSet());
        List<Line> kept = new ArrayList<>();
        int next = 0;
        while (next < rows.size()) {
            Line row = rows.get(next);
            List<Line> block = rows.subList(next, Math.min(rows.size(), next + headings.size()));
            boolean startsLikeHeading = cellTexts.contains(row.words());
            if (startsLikeHeading && texts.equals(texts(block))) {
                leaveOut(Kind.REPEATED_HEADING, block);
                next += block.size();
            } else if (startsLikeHeading && texts.contains(row.cells())
                    || !kept.isEmpty() && startsTable(row, headings.get(0), startsLikeHeading)) {
                left.add(IgnoredPart.line(Kind.OTHER_TABLE, row));
                break;
            } else {
                kept.add(row);
                next++;
            }
        }
        return kept;
    }

    private static List<List<String>> texts(List<Line> rows) {
        return rows.stream().map(Line::cells).toList();
    }

    /** Whether a row repeats the first heading row, or starts other headings. */
    boolean startsAgain(Line row, Line top) {
        boolean startsLikeHeading = row.words().equals(top.words());
        return startsLikeHeading && row.cells().equals(top.cells()) || startsTable(row, top, startsLikeHeading);
    }

    private boolean startsTable(Line row, Line top, boolean startsLikeHeading) {
        if (startsLikeHeading) {
            int score = finder.score(row);
            return score > 1 && score * 2L > row.filled()
                    || row.words().equals(top.words())
                            && (hasYear(top) && hasYear(row) || score > 1 && score >= finder.score(top));
        }
        return row.firstColumn() > 0 && row.firstColumn() == top.firstColumn() && onlyYears(row) && onlyYears(top);
    }

    private static boolean hasYear(Line row) {
        return row.typedCells().anyMatch(it -> HeadingRows.isYear(it.text()));
    }

    private static boolean onlyYears(Line row) {
        return row.typedCells().allMatch(it -> it.blank() || HeadingRows.isYear(it.text()));
    }

    private Sheet sheet(List<Line> headings, List<Line> data) {
        BitSet used = new BitSet();
        Set<Integer> read = new HashSet<>();
        Stream.concat(headings.stream(), data.stream()).forEach(row -> {
            read.add(row.number());
            IntStream.range(0, row.width()).filter(row::hasOwnValue).forEach(used::set);
        });
        List<Line> spread = Headings.spread(onlyColumns(used, headings));
        List<String> header = Headings.joined(spread, used.length(), known);
        grid.remarks().stream()
                .filter(it -> read.contains(it.line()) || it.kind() == Kind.SCALED)
                .forEach(left::add);
        grid.hiddenColumns().stream()
                .filter(used::get)
                .map(it -> header.get(it).isEmpty() ? Sheet.letter(it) : header.get(it))
                .forEach(it -> left.add(new IgnoredPart(Kind.HIDDEN_COLUMN, 0, it)));
        List<Line> skipped =
                grid.rows().stream().filter(it -> !read.contains(it.number())).toList();
        return new Sheet(grid.name(), header, spread, onlyColumns(used, data), left, skipped);
    }

    /** Empties the columns that only widen their neighbour by being merged with it. */
    private static List<Line> onlyColumns(BitSet used, List<Line> rows) {
        return rows.stream()
                .map(row -> IntStream.range(0, row.width())
                                .allMatch(it -> used.get(it) || row.cell(it).isEmpty())
                        ? row
                        : row.keeping(used::get))
                .toList();
    }

    private List<Line> without(Kind kind, List<Line> rows, Predicate<Line> test) {
        List<Line> kept = new ArrayList<>();
        for (Line row : rows) {
            if (test.test(row)) {
                left.add(IgnoredPart.line(kind, row));
            } else {
                kept.add(row);
            }
        }
        return kept;
    }

    private void leaveOut(Kind kind, List<Line> rows) {
        rows.forEach(it -> left.add(IgnoredPart.line(kind, it)));
    }

    private static int width(List<Line> rows) {
        return rows.stream().mapToInt(Line::width).max().orElse(0);
    }
}
