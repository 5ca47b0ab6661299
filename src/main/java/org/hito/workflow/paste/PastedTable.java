package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Grid;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;

/**
 * Finds the table of a paste or a file with the importers' code, and asks for the sheet or the heading row if they are in doubt.
 * Unlike an import, a paste often has no headings.
 */
final class PastedTable {

    /** Up to this many rows without headings were selected one by one, so none of them is a total or a note. */
    private static final int SHORT = 20;

    private static final int NO_HEADINGS = 0;

    private final HeadingEvidence evidence;
    private final Answers answers;
    private final PasteReport report;

    PastedTable(HeadingEvidence evidence, Answers answers, PasteReport report) {
        this.evidence = evidence;
        this.answers = answers;
        this.report = report;
    }

    /** Empty while the user has to choose the sheet or the heading row. */
    Optional<Sheet> find(Workbook workbook, DetailRows details) {
        List<Grid> visible =
                workbook.grids().stream().filter(it -> !it.hidden()).toList();
        if (visible.isEmpty()) {
            return Optional.of(workbook.sheet(evidence::count, null, null));
        }
        Grid grid = visible.size() == 1 ? visible.getFirst() : chooseSheet(visible);
        Integer headingRow = grid == null ? null : chooseHeadingRow(grid);
        if (grid == null || headingRow == null) {
            return Optional.empty();
        }
        Sheet sheet = workbook.sheet(evidence::count, grid.name(), headingRow);
        if (headingRow != NO_HEADINGS) {
            sheet = details.addTo(sheet);
            if (evidence.count(sheet.header()) <= 1) {
                sheet.headingRows().forEach(it -> report.addRow("paste.heading", it, it.words()));
            }
        } else {
            sheet = withoutHeadings(sheet, grid.rows());
            if (sheet.header().size() > 1 && answers.headingRow() == null) {
                report.add("paste.no-headings");
            }
        }
        report.addLeftOut(sheet.left());
        return Optional.of(sheet);
    }

    /** An empty line stands for a row that gets no value, as in a spreadsheet. Headings and subtotals stand for none. */
    static int offset(Sheet sheet, Sheet.Line line) {
        int top =
                sheet.headingRows().stream().mapToInt(Sheet.Line::number).max().orElse(0);
        long skipped = sheet.skipped().stream()
                .filter(it -> it.number() > top && it.number() < line.number())
                .count();
        return line.number() - top - 1 - (int) skipped;
    }

    /** The only sheet with the list's headings needs no answer. */
    private @Nullable Grid chooseSheet(List<Grid> grids) {
        String answer = answers.get(Answers.SHEET);
        Grid chosen = grids.stream()
                .filter(it -> it.name().equals(answer))
                .findFirst()
                .or(() -> {
                    List<Grid> headed =
                            grids.stream().filter(this::hasHeadings).limit(2).toList();
                    return headed.size() == 1 ? Optional.of(headed.getFirst()) : Optional.empty();
                })
                .orElse(null);
        List<Question.Option> options = grids.stream()
                .map(it -> new Question.Option(it.name(), Message.text(it.name())))
                .toList();
        report.ask(
                new Question(Answers.SHEET, Message.of("paste.sheet"), options, chosen == null ? null : chosen.name()));
        return chosen;
    }

    private boolean hasHeadings(Grid grid) {
        return top(grid).stream().anyMatch(it -> evidence.count(it.cells()) > 0);
    }

    private @Nullable Integer chooseHeadingRow(Grid grid) {
        List<Question.Option> options = new ArrayList<>();
        options.add(new Question.Option(String.valueOf(NO_HEADINGS), Message.of("paste.heading-row.none")));
        for (Sheet.Line row : top(grid)) {
            String cells =
                    row.cells().stream().filter(it -> !it.isEmpty()).distinct().collect(Collectors.joining(" · "));
            options.add(new Question.Option(
                    String.valueOf(row.number()),
                    Message.of("paste.heading-row.option", row.number(), report.quote(cells))));
        }
        Integer answer = answers.headingRow();
        boolean offered = options.stream().anyMatch(it -> it.value().equals(String.valueOf(answer)));
        Integer number = offered ? answer : detect(grid);
        report.ask(new Question(
                Answers.HEADING_ROW,
                Message.of(number == null ? "paste.heading-row.unknown" : "paste.heading-row"),
                options,
                number == null ? null : number.toString()));
        return number;
    }

    /** The importers always name a row. Null if it is neither clearly headings nor clearly data. */
    private @Nullable Integer detect(Grid grid) {
        Sheet proposed = Sheet.of(grid, evidence::count, null);
        if (evidence.confirmsHeadings(proposed)) {
            return proposed.headingRow();
        }
        return evidence.allowsData(grid.rows()) ? NO_HEADINGS : null;
    }

    private static List<Sheet.Line> top(Grid grid) {
        return grid.rows().subList(0, Math.min(grid.rows().size(), Sheet.MOST_TITLES));
    }

    /** A title that is merged across the table is no row, and a column that only widens its neighbour is no column. */
    private static Sheet withoutHeadings(Sheet sheet, List<Sheet.Line> rows) {
        List<IgnoredPart> left = new ArrayList<>(sheet.left());
        List<Sheet.Line> skipped = new ArrayList<>(sheet.skipped());
        if (rows.size() <= SHORT) {
            left.removeIf(it -> it.kind() == IgnoredPart.Kind.TOTAL || it.kind() == IgnoredPart.Kind.FOOTNOTE);
            skipped.clear();
        }
        int width = rows.stream().mapToInt(Sheet.Line::width).max().orElse(0);
        boolean severalColumns = rows.stream().anyMatch(it -> it.filled() > 1);
        Set<Sheet.Line> notes = new HashSet<>(skipped);
        List<Sheet.Line> data = new ArrayList<>();
        for (Sheet.Line row : rows.stream().filter(it -> !notes.contains(it)).toList()) {
            if (severalColumns && row.typed(width - 1).copy() && new HashSet<>(row.cells()).size() == 1) {
                skipped.add(row);
                left.add(IgnoredPart.line(IgnoredPart.Kind.FOOTNOTE, row));
            } else {
                data.add(row);
            }
        }
        List<Integer> columns = IntStream.range(0, width)
                .filter(it -> !onlyWidens(data, it))
                .boxed()
                .toList();
        List<Sheet.Line> lines = data.stream()
                .map(row -> Sheet.Line.of(
                        row.number(), columns.stream().map(row::stored).toList(), row.struckOut(), row.commented()))
                .toList();
        return new Sheet(sheet.name(), Collections.nCopies(columns.size(), ""), List.of(), lines, left, skipped);
    }

    private static boolean onlyWidens(List<Sheet.Line> rows, int column) {
        List<Cell> cells = rows.stream()
                .map(it -> it.typed(column))
                .filter(it -> !it.blank())
                .toList();
        return !cells.isEmpty() && cells.stream().allMatch(Cell::copy);
    }
}
