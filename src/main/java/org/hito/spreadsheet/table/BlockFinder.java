package org.hito.spreadsheet.table;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DayParser;
import org.hito.form.typed.PeriodKind;
import org.hito.spreadsheet.table.Sheet.Line;

/**
 * Finds the tables that are stacked one below the other in a sheet. It splits the sheet where its headings repeat, or
 * else at its subtitles.
 */
final class BlockFinder {

    private static final int MAX_BLOCKS = 1_500;
    private static final int MAX_TITLES = 6;

    private record Part(List<Line> titles, List<Line> headings, List<Line> data) {}

    private final Grid grid;
    private final Sheet sheet;
    private final TableFinder tables;
    private final List<Line> rows;
    private final int top;
    private final int height;

    BlockFinder(Grid grid, Sheet sheet, ToIntFunction<List<String>> known) {
        this.grid = grid;
        this.sheet = sheet;
        this.tables = new TableFinder(grid, known);
        this.rows = grid.rows();
        this.top = (int)
                rows.stream().filter(it -> it.number() < sheet.headingRow()).count();
        this.height = sheet.headingRows().size();
    }

    List<Block> find() {
        List<Part> parts = underHeadings();
        if (parts.size() < 2) {
            parts = underSubtitles();
        }
        if (parts.size() < 2 || parts.size() > MAX_BLOCKS) {
            return List.of();
        }
        List<String> titles = titles(parts);
        boolean oneTable = titles.stream().distinct().count() == 1 || haveOwnLabels(parts);
        return oneTable && !sheet.stopsAtOtherTable() ? List.of() : blocks(parts, titles);
    }

    private List<Part> underHeadings() {
        List<Integer> starts = new ArrayList<>(List.of(top));
        for (int index = top + height + 1; index < rows.size(); index++) {
            if (tables.startsAgain(rows.get(index), rows.get(top))) {
                starts.add(index);
                index += height;
            }
        }
        List<Part> parts = new ArrayList<>();
        int end = rows.size();
        int mostTitles = 0;
        for (int i = starts.size() - 1; i >= 0; i--) {
            int start = starts.get(i);
            // further titles above the first block describe the whole sheet
            int first = firstTitle(start, i == 0 ? start - mostTitles : starts.get(i - 1) + height + 1);
            int below = Math.min(start + height, end);
            parts.add(new Part(rows.subList(first, start), rows.subList(start, below), rows.subList(below, end)));
            mostTitles = Math.max(mostTitles, start - first);
            end = first;
        }
        Collections.reverse(parts);
        return parts;
    }

    /** Rows above a gap that follow the previous table directly are its last rows, or its footnotes. */
    private int firstTitle(int headings, int earliest) {
        int first = headings;
        while (first > Math.max(0, earliest) && headings - first < MAX_TITLES && isTitle(rows.get(first - 1))) {
            first--;
        }
        for (int index = first; first > top && index < headings; index++) {
            if (rows.get(index - 1).number() + 1 < rows.get(index).number()) {
                return index;
            }
        }
        return first;
    }

    private static boolean isTitle(Line row) {
        return row.filled() == 1 && !NonDataRows.isNote(row, 0)
                || row.filled() == 2 && row.words().endsWith(":") && !NonDataRows.isLabelledNote(row);
    }

    /** Subtitles divide a table only if it starts with one. */
    private List<Part> underSubtitles() {
        List<Line> headings = rows.subList(top, top + height);
        List<Line> below = rows.subList(top + height, rows.size());
        if (below.isEmpty() || headings.stream().allMatch(it -> it.filled() < 2) || !isTitle(below.get(0))) {
            return List.of();
        }
        Set<String> labels =
                below.stream().filter(it -> !isTitle(it)).map(Line::words).collect(Collectors.toSet());
        List<Part> parts = new ArrayList<>();
        for (Line row : below) {
            boolean subtitle = isTitle(row) && !labels.contains(row.words()) && !isDate(row);
            if (!subtitle && parts.isEmpty()) {
                return List.of();
            }
            if (subtitle && (parts.isEmpty() || !parts.getLast().data().isEmpty())) {
                parts.add(new Part(new ArrayList<>(), headings, new ArrayList<>()));
            }
            Part last = parts.getLast();
            (subtitle ? last.titles() : last.data()).add(row);
        }
        parts.removeIf(it -> it.data().stream().allMatch(row -> row.filled() < 2));
        return parts;
    }

    /** Whether every part has rows of other names, as when indicators are grouped by subject. */
    private static boolean haveOwnLabels(List<Part> parts) {
        Map<String, Integer> owners = new HashMap<>();
        for (int index = 0; index < parts.size(); index++) {
            for (Line row : parts.get(index).data()) {
                Integer owner = isData(row) ? owners.putIfAbsent(row.words(), index) : Integer.valueOf(index);
                if (owner == null ? isDate(row) : owner != index) {
                    return false;
                }
            }
        }
        return true;
    }

    private static boolean isData(Line row) {
        return row.filled() > 1 && !NonDataRows.isTotal(row);
    }

    private static boolean isDate(Line row) {
        return HeadingRows.isPeriod(row.words())
                || DayParser.read(row.words(), DateOrder.DMY, PeriodKind.MONTH).isPresent();
    }

    /** The titles of each part, without those that all parts have. */
    private static List<String> titles(List<Part> parts) {
        List<List<String>> all = parts.stream()
                .map(part -> part.titles().stream().map(BlockFinder::text).toList())
                .toList();
        Set<String> common = new HashSet<>(all.get(0));
        all.forEach(common::retainAll);
        return all.stream()
                .map(titles ->
                        titles.stream().filter(it -> !common.contains(it)).collect(Collectors.joining(" · ")))
                .toList();
    }

    private static String text(Line row) {
        return row.cells().stream().filter(it -> !it.isEmpty()).distinct().collect(Collectors.joining(" "));
    }

    private List<Block> blocks(List<Part> parts, List<String> titles) {
        List<Line> sheetTitles = rows.subList(Math.max(0, top - Sheet.MOST_TITLES), top).stream()
                .filter(it -> !parts.get(0).titles().contains(it))
                .toList();
        List<Block> blocks = new ArrayList<>();
        for (Part part : parts) {
            int headingRow = part.headings().get(0).number();
            List<Line> own = Stream.of(
                            sheetTitles,
                            part.titles().stream()
                                    .filter(it -> it.number() < headingRow)
                                    .toList(),
                            part.headings(),
                            part.data())
                    .flatMap(List::stream)
                    .toList();
            blocks.add(new Block(
                    titles.get(blocks.size()),
                    part.titles().isEmpty() ? headingRow : part.titles().get(0).number(),
                    new Grid(grid.name(), grid.hidden(), own, grid.hiddenColumns(), grid.remarks()),
                    headingRow));
        }
        return blocks;
    }
}
