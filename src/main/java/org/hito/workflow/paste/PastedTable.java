package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.form.FormField;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NumberColumn;
import org.jspecify.annotations.Nullable;

/** Separates the headings of a paste from its data. A paste often has no headings, so a doubtful row counts as data. */
final class PastedTable {

    /** Up to this many rows without headings were selected one by one, so none of them is a total or a note. */
    private static final int SHORT = 20;

    private static final Pattern NUMBERING = Pattern.compile("(?iu)#|n(o|ro|[uú]m)?\\.?[º°]?|[ií]tem");

    private final HeadingMatcher headings;
    private final Choices choices;
    private final List<FormField> order;

    /** @param order the fields of the columns if there are no headings */
    PastedTable(HeadingMatcher headings, Choices choices, List<FormField> order) {
        this.headings = headings;
        this.choices = choices;
        this.order = order;
    }

    /** @param headed whether the user says that there are headings; null if she has not said */
    Sheet find(Workbook workbook, @Nullable Boolean headed, PasteReport report) {
        Sheet plain = workbook.sheet(this::knownHeadings, null, 0);
        List<Sheet.Line> rows = workbook.grids().stream()
                .filter(it -> it.name().equals(plain.name()))
                .flatMap(it -> it.rows().stream())
                .toList();
        Sheet sheet = headingRow(rows)
                .or(() -> rows.stream()
                        .limit(1)
                        .filter(it -> Boolean.TRUE.equals(headed) || looksLikeHeadings(it, rows))
                        .findFirst())
                .filter(it -> !Boolean.FALSE.equals(headed))
                .map(it -> withHeadings(workbook.sheet(this::knownHeadings, null, it.number()), rows, report))
                .orElseGet(() -> rows.size() > SHORT ? plain : withAllRows(plain, rows));
        report.addLeftOut(sheet.left());
        return sheet;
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

    /** A single known heading counts only at the top, or below titles that are narrower than it. */
    private Optional<Sheet.Line> headingRow(List<Sheet.Line> rows) {
        Sheet.Line best = null;
        int most = 0;
        int widest = 0;
        for (Sheet.Line row : rows.subList(0, Math.min(rows.size(), Sheet.MOST_TITLES))) {
            int known = knownHeadings(row.cells());
            int width = filled(row.cells()).size();
            if (known > most && (known > 1 || width > widest)) {
                best = row;
                most = known;
            }
            widest = Math.max(widest, width);
        }
        return Optional.ofNullable(best);
    }

    /** A first row without values, with two signs: a word that could be a heading, or a text above numbers or dates. */
    private boolean looksLikeHeadings(Sheet.Line first, List<Sheet.Line> rows) {
        List<String> cells = first.cells();
        if (rows.size() < 2 || cells.stream().anyMatch(PastedTable::isValue)) {
            return false;
        }
        int signs = 0;
        for (int column = 0; column < cells.size(); column++) {
            String cell = cells.get(column);
            boolean isOption = column < order.size()
                    && choices.exact(order.get(column), cell).isPresent();
            if (!cell.isEmpty() && !isOption) {
                signs += headings.match(cell, cells).isPresent() ? 1 : 0;
                signs += isValue(rows.get(1).cell(column)) ? 1 : 0;
            }
        }
        return signs > 1;
    }

    private static boolean isValue(String text) {
        Cell cell = Cell.of(text);
        return !cell.blank() && (NumberColumn.isNumber(cell) || DateColumn.isDate(cell));
    }

    /** Zero for a row that looks like data. "Empresa" where a kind of organisation belongs is a value. */
    private int knownHeadings(List<String> row) {
        List<String> filled = filled(row);
        List<String> known = IntStream.range(0, row.size())
                .filter(it -> it >= order.size()
                        || choices.exact(order.get(it), row.get(it)).isEmpty())
                .mapToObj(row::get)
                .filter(it -> filled.indexOf(it) == 0 && NUMBERING.matcher(it).matches() || headings.isKnown(it))
                .distinct()
                .toList();
        boolean hasValues = filled.stream().anyMatch(PastedTable::isValue);
        boolean plausible = known.size() == 1
                ? !hasValues && known.get(0).equals(filled.get(0)) && headings.isKnown(known.get(0))
                : !hasValues || known.size() * 2 > filled.size();
        return plausible ? known.size() : 0;
    }

    private static List<String> filled(List<String> row) {
        return row.stream().filter(it -> !it.isEmpty()).distinct().toList();
    }

    /** The importer may take the row below the headings for subheadings. Without a known heading, it is data. */
    private Sheet withHeadings(Sheet sheet, List<Sheet.Line> rows, PasteReport report) {
        List<Integer> numbers =
                sheet.headingRows().stream().map(Sheet.Line::number).toList();
        List<Sheet.Line> top = new ArrayList<>(
                rows.stream().filter(it -> numbers.contains(it.number())).toList());
        List<Sheet.Line> lines = new ArrayList<>(sheet.lines());
        while (top.size() > 1 && knownHeadings(top.getLast().cells()) == 0) {
            lines.add(0, top.remove(top.size() - 1));
        }
        if (top.size() > 1 || knownHeadings(top.get(0).cells()) <= 1) {
            top.forEach(it -> report.addRow("paste.heading", it, it.words()));
        }
        List<String> header = IntStream.range(0, sheet.header().size())
                .mapToObj(column -> top.stream()
                        .map(it -> it.cell(column))
                        .reduce("", (upper, lower) -> lower.isEmpty() ? upper : lower))
                .toList();
        return new Sheet(sheet.name(), header, top, lines, sheet.left(), sheet.skipped());
    }

    private static Sheet withAllRows(Sheet sheet, List<Sheet.Line> rows) {
        int width = rows.stream().mapToInt(Sheet.Line::width).max().orElse(0);
        List<IgnoredPart> left = sheet.left().stream()
                .filter(it -> it.kind() != IgnoredPart.Kind.TOTAL && it.kind() != IgnoredPart.Kind.FOOTNOTE)
                .toList();
        return new Sheet(sheet.name(), Collections.nCopies(width, ""), List.of(), rows, left, List.of());
    }
}
