package org.hito.spreadsheet.file;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.io.function.Uncheck;
import org.hito.platform.download.Csv;
import org.hito.spreadsheet.table.ListMarks;

/** Reads separated values with Commons CSV. It rejects a quote that swallows other cells. */
final class CsvParser {

    private static final CSVFormat FORMAT =
            CSVFormat.RFC4180.builder().setIgnoreSurroundingSpaces(true).get();
    private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([^\"\\r\\n])\"?[;,\\t]*+\\R");
    private static final Pattern WITHIN_CELL =
            Pattern.compile("(?<![^;,|\\t])\"[^\"]*+\"(?![^;,|\\t])|(?<![^\"])" + ListMarks.WITH_TAB);
    private static final int ROWS_PER_PROGRESS = 1_000;

    private CsvParser() {}

    /**
     * @param head the start of the text, which decides the separator
     * @param length of the text, in characters
     */
    static void stream(String head, Reader text, long length, CellSink sink) throws IOException {
        parse(head, text, length, false, sink);
    }

    /** Pasted text may mix copied lines, which have tabs, with typed lines, which have semicolons. */
    static void parsePasted(String text, CellSink grid) {
        Uncheck.run(() -> parse(text, new StringReader(text), text.length(), true, grid));
    }

    private static void parse(String head, Reader text, long length, boolean pasted, CellSink sink) throws IOException {
        Matcher declaration = DECLARATION.matcher(head);
        boolean declared = declaration.lookingAt();
        char usual = declared ? declaration.group(1).charAt(0) : CsvSeparator.of(head);
        long skipped = text.skip(declared ? declaration.end() : 0);
        CsvLines lines = new CsvLines(text);
        Map<Character, Iterator<CSVRecord>> parsers = new HashMap<>();
        int previousWidth = 0;
        for (int row = 0; lines.nextRow(); row++) {
            char separator = pasted ? pastedSeparator(lines.ofRow().getFirst(), usual) : usual;
            lines.offer(separator);
            CSVRecord cells;
            try {
                cells = parsers.computeIfAbsent(separator, it -> records(lines, it))
                        .next();
            } catch (UncheckedIOException e) {
                throw e.getCause() instanceof CSVException ? lines.unclosedQuote() : e;
            }
            if (areSeveralRows(lines.ofRow(), separator, previousWidth > 1 ? previousWidth : cells.size())) {
                throw lines.unclosedQuote();
            }
            previousWidth = cells.size();
            for (int column = 0; column < cells.size(); column++) {
                sink.text(row, column, Csv.value(withoutTextFormula(cells.get(column))));
            }
            if (row % ROWS_PER_PROGRESS == 0) {
                sink.progress(Math.min(1, (double) (skipped + lines.position()) / length));
            }
        }
    }

    private static Iterator<CSVRecord> records(CsvLines lines, char separator) {
        return Uncheck.get(() -> FORMAT.builder().setDelimiter(separator).get().parse(lines))
                .iterator();
    }

    private static char pastedSeparator(String line, char usual) {
        if (line.contains("\t")) {
            return '\t';
        }
        return usual == '\t' && !line.startsWith("\"") ? ';' : usual;
    }

    /** Detects an unclosed quote that a later row happens to close: more than one of the lines is a full row by itself. */
    private static boolean areSeveralRows(List<String> lines, char separator, int width) {
        return lines.size() > 1
                && width > 1
                && lines.stream()
                                .filter(it -> separators(it, separator) >= width - 1)
                                .count()
                        > 1;
    }

    /** Does not count those in quoted cells or after a bullet, or punctuation, which is followed by a space. */
    private static long separators(String line, char separator) {
        return WITHIN_CELL
                .matcher(line)
                .replaceAll("")
                .replace(separator + " ", "")
                .chars()
                .filter(it -> it == separator)
                .count();
    }

    /** Exports write {@code ="0123"} to make Excel keep leading zeros. */
    private static String withoutTextFormula(String cell) {
        return cell.startsWith("=\"") && cell.indexOf('"', 2) == cell.length() - 1
                ? cell.substring(2, cell.length() - 1)
                : cell;
    }
}
