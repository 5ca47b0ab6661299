package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.StatedUnits;

/**
 * Rewrites text from the clipboard as strictly quoted, tab-separated values. Unlike a CSV file, such text may have stray quotes,
 * the bullets of a word processor, or semicolons that are punctuation.
 */
final class ClipboardText {

    private static final int MAX_CELLS = 500_000;

    /** Word copies the bullets of its symbol fonts as private-use characters, or as the letters that share their codes. */
    private static final String BULLET = "[•·▪■●○◦‣➢►*\\p{Pd}\\p{Co}]";

    private static final Pattern MARK_AND_TAB = Pattern.compile(
            " *+(?:" + BULLET + "|[o§Øü]|\\(?(?:\\d{1,3}(?:\\.\\d{1,2}){0,3}|[a-zA-Z]|[ivxIVX]{2,4})[.)]) *+\t");
    private static final Pattern MARK_AND_SPACE =
            Pattern.compile(" *+(?:" + BULLET + "|\\d{1,3}[.)]|[a-z]\\))\\h++(?=\\p{L}|[\"«“¿])|[•\\p{Co}]");
    private static final Pattern QUOTED = Pattern.compile(" *+\"((?:[^\"\t]++|\"\")*+)\" *+");
    private static final Pattern TIGHT_SEMICOLON = Pattern.compile(";\\S");
    private static final Pattern INNER_SEMICOLON = Pattern.compile("; *+\\S");
    private static final Pattern CLAUSE = Pattern.compile("; ++\\p{Ll}");

    private final String text;
    private final char separator;
    private final List<Pattern> marks = new ArrayList<>();
    private int position;

    private ClipboardText(String text, boolean oneColumn) {
        this.text = text;
        List<String> lines = text.lines().filter(it -> !it.isBlank()).toList();
        List<String> tabbed = lines.stream().filter(it -> it.contains("\t")).toList();
        if (tabbed.stream().allMatch(it -> MARK_AND_TAB.matcher(it).lookingAt())) {
            marks.add(MARK_AND_TAB);
        }
        if (tabbed.isEmpty()) {
            marks.add(MARK_AND_SPACE);
        }
        separator = tabbed.isEmpty() && !oneColumn && hasSemicolonCells(lines) ? ';' : '\t';
    }

    /** @param oneColumn whether the list has only one column, so that a semicolon cannot separate cells */
    static String normalise(String pasted, boolean oneColumn) {
        String text = pasted.replace("\ufeff", "").replaceAll("\r\n?", "\n");
        List<List<String>> rows = new ClipboardText(text, oneColumn).rows();
        int width = rows.stream().mapToInt(List::size).max().orElse(0);
        if ((long) width * rows.size() > MAX_CELLS) {
            throw new BadInput("problem.paste-size");
        }
        // Rows of equal width keep the parser from mistaking a cell of several lines for an unclosed quote.
        return rows.stream()
                .map(row -> row.stream()
                                .map(it -> '"' + it.replace("\"", "\"\"") + '"')
                                .collect(Collectors.joining("\t"))
                        + "\t".repeat(width - row.size()))
                .collect(Collectors.joining("\n", "sep=\t\n", ""));
    }

    /** In prose, a semicolon is followed by a space, and it is missing in some lines or starts a clause in lower case. */
    private static boolean hasSemicolonCells(List<String> lines) {
        long tight = lines.stream().filter(TIGHT_SEMICOLON.asPredicate()).count();
        return tight * 2 >= lines.size()
                || (lines.stream().allMatch(INNER_SEMICOLON.asPredicate())
                        && !CLAUSE.matcher(lines.get(0)).find()
                        && !MARK_AND_SPACE.matcher(lines.get(0)).lookingAt());
    }

    private List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        while (position < text.length() && rows.size() <= MAX_CELLS) {
            marks.stream()
                    .map(this::ahead)
                    .filter(Matcher::lookingAt)
                    .findFirst()
                    .ifPresent(it -> position = it.end());
            List<String> cells = new ArrayList<>();
            do {
                cells.add(cell());
            } while (position < text.length() && text.charAt(position++) == separator && cells.size() <= MAX_CELLS);
            rows.add(cells);
        }
        return rows;
    }

    /** Between tabs, quotes belong to the text unless the cell needs them. */
    private String cell() {
        Matcher quoted = ahead(QUOTED);
        if (quoted.lookingAt() && endsCell(quoted.end())) {
            String inside = quoted.group(1);
            if (separator == ';' || inside.contains("\n") || inside.contains("\"\"")) {
                position = quoted.end();
                return inside.replace("\"\"", "\"");
            }
        }
        int start = position;
        while (!endsCell(position)) {
            position++;
        }
        return text.substring(start, position);
    }

    private boolean endsCell(int at) {
        return at == text.length() || text.charAt(at) == separator || text.charAt(at) == '\n';
    }

    private Matcher ahead(Pattern pattern) {
        return pattern.matcher(text).region(position, text.length());
    }

    /** The headings and rows of a sheet, as a spreadsheet would copy them. */
    static String of(Sheet sheet) {
        List<String> rows = top(sheet);
        for (Sheet.Line line : sheet.lines()) {
            rows.addAll(Collections.nCopies(Math.max(0, number(sheet, line) - 1 - rows.size()), ""));
            rows.add(row(IntStream.range(0, sheet.header().size()).mapToObj(it -> written(line, it))));
        }
        if (sheet.headingRow() == 0) {
            scaleNotes(sheet).forEach(it -> rows.add("\n" + it));
        }
        return String.join("\n", rows);
    }

    /** The number that a row has in the text of its sheet. */
    static int number(Sheet sheet, Sheet.Line line) {
        return top(sheet).size() + PastedTable.offset(sheet, line) + 1;
    }

    /** The headings, below the notes that state a scale. Without headings, a note is recognised only at the end. */
    private static List<String> top(Sheet sheet) {
        List<String> rows = new ArrayList<>();
        if (sheet.headingRow() > 0) {
            scaleNotes(sheet).forEach(rows::add);
            rows.add(row(sheet.header().stream()));
        }
        return rows;
    }

    private static Stream<String> scaleNotes(Sheet sheet) {
        return sheet.notes().filter(StatedUnits::matters).map(ClipboardText::quoted);
    }

    private static String row(Stream<String> cells) {
        return cells.map(ClipboardText::quoted).collect(Collectors.joining("\t"));
    }

    private static String quoted(String cell) {
        return cell.contains("\n") || cell.contains("\t") ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }

    /** Three decimals would read as thousands, so they get a fourth. */
    private static String written(Sheet.Line line, int column) {
        Cell cell = line.typed(column);
        if (cell.type() == Cell.Type.TEXT) {
            return line.multiline(column);
        }
        String text = cell.text().matches("-?\\d+\\.\\d{3}") ? cell.text() + "0" : cell.text();
        return cell.currency() == null ? text : cell.currency() + " " + text;
    }
}
