package org.hito.creation.questionnaire.wordimport;

import static org.hito.platform.print.word.WordContent.comparable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.hito.creation.questionnaire.QuestionnaireExport;
import org.hito.creation.questionnaire.QuestionnaireExport.Row;
import org.hito.creation.questionnaire.QuestionnaireExport.Table;
import org.hito.platform.print.word.WordContent.TableCell;
import org.hito.platform.text.NameNormaliser;
import org.jspecify.annotations.Nullable;

/** Reads one list's table. Columns are known by their headings, and rows by their codes or else their names. */
final class ReturnedList {

    /** What somebody writes to number a new row, or to imitate a code. */
    private static final Pattern NUMBERING = Pattern.compile("[\\d.)\\-#]*|#\\w{1,5}");

    /** @param texts by the index of their column. A column that the file lacks has none */
    private record Line(String code, Map<Integer, String> texts) {}

    private final Table table;
    private final String place;
    private final UnreadTexts unread;
    private final List<Line> lines = new ArrayList<>();
    private List<TableCell> headings = List.of();

    /** The index of each heading's column, or -1. */
    private List<Integer> columns = List.of();

    ReturnedList(QuestionnaireExport.Step step, Table table, UnreadTexts unread) {
        this.table = table;
        this.place = ReturnedFileReader.place(step, table.code(), table.list());
        this.unread = unread;
    }

    String place() {
        return place;
    }

    boolean hasRow(String code) {
        return table.rows().stream().anyMatch(it -> it.code().equals(code));
    }

    /** Returns false if the cells are not this list's headings. */
    boolean readHeadings(List<TableCell> cells) {
        List<Integer> found = new ArrayList<>();
        for (TableCell cell : cells) {
            String heading = NameNormaliser.of(cell.text());
            found.add(IntStream.range(0, table.columns().size())
                    .filter(it -> !found.contains(it)
                            && NameNormaliser.of(table.columns().get(it).label())
                                    .equals(heading))
                    .findFirst()
                    .orElse(-1));
        }
        if (found.stream().allMatch(it -> it < 0)) {
            return false;
        }
        headings = cells;
        columns = found;
        return true;
    }

    void addRow(String code, List<TableCell> cells) {
        Map<Integer, String> texts = new HashMap<>();
        if (!NUMBERING.matcher(code).matches()) {
            unread.add(UnreadReason.OUTSIDE_ANSWERS, place, code);
        }
        for (int i = 1; i < cells.size(); i++) {
            TableCell cell = cells.get(i);
            int heading = cells.size() == headings.size() ? i : headingAbove(cell);
            if (columns.get(heading) >= 0) {
                texts.merge(columns.get(heading), cell.text(), (left, right) -> (left + "\n" + right).strip());
            } else if (!cell.text().isBlank()) {
                unread.add(
                        UnreadReason.UNKNOWN_COLUMN,
                        place + " › " + headings.get(heading).text(),
                        cell.text());
            }
        }
        // A row that was emptied is removed.
        if (texts.values().stream().anyMatch(it -> !comparable(it).isEmpty()) || isExportedEmpty(code)) {
            lines.add(new Line(code.toLowerCase(Locale.ROOT), texts));
        }
    }

    private boolean isExportedEmpty(String code) {
        return table.rows().stream()
                .anyMatch(it -> it.code().equals(code) && it.texts().stream().allMatch(String::isBlank));
    }

    /** For a row with merged or split cells. */
    private int headingAbove(TableCell cell) {
        return (int) Math.max(
                0, headings.stream().filter(it -> it.column() <= cell.column()).count() - 1);
    }

    /** Empty if the file lacks the table, or has it as it was exported. */
    Optional<List<ReturnedFile.Row>> changedRows() {
        Map<Line, Row> same = new IdentityHashMap<>();
        // A row that was copied to start a new one repeats its code.
        match(
                same,
                (line, row) ->
                        line.code().equals(row.code()) && changes(line, row).isEmpty());
        match(same, (line, row) -> line.code().equals(row.code()) && hasSameName(line, row));
        match(same, (line, row) -> line.code().equals(row.code()));
        match(same, (line, row) -> changes(line, row).isEmpty());
        match(same, this::hasSameName);
        List<ReturnedFile.Row> rows = lines.stream()
                .map(line -> same.get(line) instanceof Row row
                        ? new ReturnedFile.Row(row.index(), changes(line, row))
                        : new ReturnedFile.Row(null, changes(line, null)))
                .toList();
        List<ReturnedFile.Row> unchanged = table.rows().stream()
                .map(it -> new ReturnedFile.Row(it.index(), Map.of()))
                .toList();
        return headings.isEmpty() || rows.equals(unchanged) ? Optional.empty() : Optional.of(rows);
    }

    private void match(Map<Line, Row> same, BiPredicate<Line, Row> isSame) {
        for (Row row : table.rows()) {
            if (!same.containsValue(row)) {
                lines.stream()
                        .filter(it -> !same.containsKey(it) && isSame.test(it, row))
                        .findFirst()
                        .ifPresent(it -> same.put(it, row));
            }
        }
    }

    private boolean hasSameName(Line line, Row row) {

        String name = NameNormaliser.of(line.texts().getOrDefault(table.nameColumn(), ""));
        return !name.isEmpty() && name.equals(NameNormaliser.of(table.nameOf(row)));
    }

    private Map<String, String> changes(Line line, @Nullable Row exported) {
        Map<String, String> changed = new LinkedHashMap<>();
        for (int i = 0; i < table.columns().size(); i++) {
            String text = line.texts().get(i);
            if (text != null
                    && !comparable(text)
                            .equals(
                                    exported == null
                                            ? ""
                                            : comparable(exported.texts().get(i)))) {
                changed.put(table.columns().get(i).path(), text);
            }
        }
        return changed;
    }
}
