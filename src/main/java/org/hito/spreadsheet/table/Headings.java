package org.hito.spreadsheet.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.spreadsheet.table.Sheet.Line;

/** Joins the heading rows of a sheet into one heading per column, such as "2024 I" from a year above a quarter. */
final class Headings {

    private Headings() {}

    /** Fills in the blanks that merged cells leave in a text file. */
    static List<Line> spread(List<Line> rows) {
        List<Line> spread = new ArrayList<>(rows);
        for (int i = rows.size() - 2; i >= 0; i--) {
            spread.set(i, spread(rows.get(i), rows.subList(0, i), spread.subList(i + 1, rows.size())));
        }
        return spread;
    }

    /**
     * A group ends where a subheading repeats. That includes subheadings before the first group: a year that is typed above its
     * second quarter must not extend to the first quarter of the next year.
     */
    private static Line spread(Line row, List<Line> above, List<Line> below) {
        int width =
                Math.max(row.width(), below.stream().mapToInt(Line::width).max().orElse(0));
        List<Cell> cells = new ArrayList<>();
        Set<String> ungrouped = new HashSet<>();
        Set<String> inGroup = new HashSet<>();
        Cell group = Cell.EMPTY;
        for (int column = 0; column < width; column++) {
            Cell cell = row.typed(column);
            String subheading = join(parts(below, column));
            if (!cell.blank()) {
                boolean divided = !subheading.isEmpty() && !subheading.equals(cell.text());
                group = divided && !cell.copy() ? cell.asCopy() : Cell.EMPTY;
                inGroup.clear();
            } else if (group.blank()
                    || subheading.isEmpty()
                    || inGroup.contains(subheading)
                    || ungrouped.contains(subheading)
                    || startsGroup(above, column)) {
                group = Cell.EMPTY;
                ungrouped.add(subheading);
            }
            inGroup.add(subheading);
            cells.add(cell.blank() ? group : cell);
        }
        return Line.of(row.number(), cells);
    }

    private static boolean startsGroup(List<Line> rows, int column) {
        return rows.stream().anyMatch(it -> it.hasOwnValue(column));
    }

    static List<Cell> parts(List<Line> rows, int column) {
        Set<String> seen = new HashSet<>();
        return rows.stream()
                .map(it -> it.typed(column))
                .filter(it -> !it.blank() && seen.add(it.text()))
                .toList();
    }

    /** A subheading that is known and unique needs no group: "Contact" above "E-mail" is "E-mail". */
    static List<String> joined(List<Line> rows, int width, ToIntFunction<List<String>> known) {
        List<List<Cell>> columns =
                IntStream.range(0, width).mapToObj(it -> parts(rows, it)).toList();
        Map<String, Long> uses = columns.stream().collect(Collectors.groupingBy(Headings::last, Collectors.counting()));
        List<String> headings = new ArrayList<>();
        for (List<Cell> parts : columns) {
            String whole = join(parts);
            String last = last(parts);
            boolean sufficient = parts.size() > 1
                    && uses.getOrDefault(last, 0L) == 1
                    && parts.stream().noneMatch(it -> HeadingRows.isPeriod(it.text()))
                    && known.applyAsInt(List.of(last)) > known.applyAsInt(List.of(whole));
            headings.add(sufficient ? last : whole);
        }
        return headings;
    }

    private static String last(List<Cell> parts) {
        return parts.isEmpty() ? "" : parts.getLast().text();
    }

    private static String join(List<Cell> parts) {
        return parts.stream().map(Cell::text).collect(Collectors.joining(" "));
    }
}
