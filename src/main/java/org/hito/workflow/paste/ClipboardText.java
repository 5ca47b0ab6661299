package org.hito.workflow.paste;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.csv.QuoteMode;
import org.apache.commons.io.function.Uncheck;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.table.ListMarks;

/**
 * Rewrites text from the clipboard as strictly quoted, tab-separated values. Unlike a CSV file, such text may have stray quotes,
 * the bullets of a word processor, or semicolons that are punctuation.
 */
final class ClipboardText {

    private static final int MAX_CELLS = 500_000;

    private static final CSVFormat STRICT = CSVFormat.RFC4180
            .builder()
            .setDelimiter('\t')
            .setQuoteMode(QuoteMode.ALL)
            .get();

    private static final Pattern MARK_AND_TAB = Pattern.compile("(?m)^" + ListMarks.WITH_TAB);
    private static final Pattern MARK_AND_SPACE = Pattern.compile(ListMarks.WITH_SPACE);
    private static final Pattern TIGHT_SEMICOLON = Pattern.compile(";\\S");
    private static final Pattern INNER_SEMICOLON = Pattern.compile("; *+\\S");
    private static final Pattern CLAUSE = Pattern.compile("; ++\\p{Ll}");

    private ClipboardText() {}

    /** @param oneColumn whether the list has only one column, so that a semicolon cannot separate cells */
    static String normalise(String pasted, boolean oneColumn) {
        String text = pasted.replace("\ufeff", "").replaceAll("\r\n?", "\n");
        List<String> lines = text.lines().filter(it -> !it.isBlank()).toList();
        char separator = !oneColumn && lines.stream().noneMatch(it -> it.contains("\t")) && hasSemicolonCells(lines)
                ? ';'
                : '\t';
        CSVFormat format = STRICT.builder().setDelimiter(separator).get();
        List<CSVRecord> rows = Uncheck.get(() -> CSVParser.parse(prepare(text, lines, separator), format)).stream()
                .limit(MAX_CELLS + 1)
                .toList();
        int width = rows.stream().mapToInt(CSVRecord::size).max().orElse(0);
        if ((long) width * rows.size() > MAX_CELLS) {
            throw new BadInput("problem.paste-size");
        }
        // Rows of equal width keep the parser from mistaking a cell of several lines for an unclosed quote.
        return rows.stream()
                .map(row -> STRICT.format(
                                row.stream().map(it -> it.replace('\t', ' ')).toArray())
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

    /** Removes the marks of a list, and quotes each cell whose own text starts with a quote. */
    private static String prepare(String text, List<String> lines, char separator) {
        List<String> tabbed = lines.stream().filter(it -> it.contains("\t")).toList();
        String marks = tabbed.isEmpty() ? ListMarks.WITH_SPACE : ListMarks.WITH_TAB;
        boolean list = tabbed.stream().allMatch(it -> MARK_AND_TAB.matcher(it).lookingAt());
        boolean fullRows =
                lines.stream().map(it -> it.split("\t", -1).length).distinct().count() == 1;
        String inCell = "[^\n" + separator + "]";
        Matcher cell = Pattern.compile((list ? "(?:(?<![^\n])(?:" + marks + "))?+" : "") + "(" + inCell + "*+)")
                .matcher(text)
                .useTransparentBounds(true);
        Matcher quoted = Pattern.compile(" *+(\"((?:[^\"]++|\"\")*+)\") *+(?!" + inCell + ")")
                .matcher(text);
        StringBuilder prepared = new StringBuilder();
        for (int at = 0; at < text.length() && cell.region(at, text.length()).lookingAt(); at++) {
            if (quoted.region(cell.start(1), text.length()).lookingAt()
                    && (separator == ';' || needsQuotes(quoted.group(2), fullRows))) {
                prepared.append(quoted.group(1));
                at = quoted.end();
            } else {
                prepared.append(cell.group(1).startsWith("\"") ? STRICT.format(cell.group(1)) : cell.group(1));
                at = cell.end();
            }
            prepared.append(text, at, Math.min(at + 1, text.length()));
        }
        return prepared.toString();
    }

    /**
     * Between tabs, quotes belong to the text unless the cell needs them.
     *
     * @param fullRows whether all lines have the same number of tabs, so that only a bullet's tab is within a cell
     */
    private static boolean needsQuotes(String inside, boolean fullRows) {
        String unmarked = MARK_AND_TAB.matcher(inside).replaceAll("");
        if (unmarked.contains("\t")) {
            return inside.contains("\n") && !fullRows;
        }
        return inside.contains("\n") || inside.contains("\t") || inside.contains("\"\"");
    }
}
