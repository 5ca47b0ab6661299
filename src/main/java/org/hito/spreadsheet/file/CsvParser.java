package org.hito.spreadsheet.file;

import java.io.IOException;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hito.platform.download.Csv;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;

/** Reads separated values (RFC 4180). It accepts stray quotes within a cell, but rejects a quote that swallows other cells. */
final class CsvParser {

    private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=([^\"\\r\\n])\"?[;,\\t]*+\\R");

    private static final Pattern QUOTED_CELL = Pattern.compile("(?<![^;,|\\t])\"[^\"]*+\"(?![^;,|\\t])");

    /** A streamed file is parsed in a window that always has this many characters ahead of a row. */
    private static final int LONGEST_ROW = 250_000;

    private String text;
    private final CellSink grid;
    private final char usualSeparator;
    private char separator;
    private int position;
    private int row;
    private int previousSeparators;

    private CsvParser(String text, CellSink grid) {
        this.text = text;
        this.grid = grid;
        Matcher declaration = DECLARATION.matcher(text);
        boolean declared = declaration.lookingAt();
        usualSeparator = declared ? declaration.group(1).charAt(0) : CsvSeparator.of(text);
        position = declared ? declaration.end() : 0;
    }

    /** @param length of the source, in characters */
    static void stream(Reader source, long length, CellSink sink) throws IOException {
        String next = read(source);
        CsvParser parser = new CsvParser(next, sink);
        long parsed = 0;
        do {
            next = read(source);
            parsed += parser.position;
            parser.text = parser.text.substring(parser.position) + next;
            parser.position = 0;
            sink.progress((double) parsed / length);
            parser.readRows(next.isEmpty() ? 0 : LONGEST_ROW);
        } while (!next.isEmpty());
    }

    private void readRows(int reserve) {
        while (position < text.length() - reserve) {
            int start = position;
            readRow(usualSeparator);
            if (position - start > LONGEST_ROW) {
                throw new TooLarge("problem.sheet-row-length", row, LONGEST_ROW);
            }
        }
    }

    private static String read(Reader source) throws IOException {
        CharBuffer buffer = CharBuffer.allocate(LONGEST_ROW);
        int read = 0;
        while (buffer.hasRemaining() && read >= 0) {
            read = source.read(buffer);
        }
        return buffer.flip().toString();
    }

    /** Pasted text may mix copied lines, which have tabs, with typed lines, which have semicolons. */
    static void parsePasted(String text, CellSink grid) {
        CsvParser parser = new CsvParser(text, grid);
        while (parser.position < text.length()) {
            parser.readRow(parser.pastedSeparator());
        }
    }

    private char pastedSeparator() {
        String line = text.substring(position, next('\n', position));
        if (line.contains("\t")) {
            return '\t';
        }
        return usualSeparator == '\t' && !line.startsWith("\"") ? ';' : usualSeparator;
    }

    private void readRow(char rowSeparator) {
        separator = rowSeparator;
        int start = position;
        int column = 0;
        grid.text(row, column, Csv.value(readCell()));
        while (position < text.length() && text.charAt(position) == separator) {
            position++;
            grid.text(row, ++column, Csv.value(readCell()));
        }
        if (next('\n', start) < position && containsSeveralRows(text.substring(start, position), column)) {
            throw unclosedQuote();
        }
        previousSeparators = column;
        position += text.startsWith("\r\n", position) ? 2 : 1;
        row++;
    }

    private String readCell() {
        int start = position;
        while (text.startsWith(" ", position) && separator != ' ') {
            position++;
        }
        if (!text.startsWith("\"", position)) {
            position = next(separator, position);
            return withoutTextFormula(text.substring(start, position));
        }
        int close = closingQuote(position + 1);
        String quoted = text.substring(position + 1, close);
        position = next(separator, close + 1);
        String rest = text.substring(close + 1, position);
        if (rest.isBlank()) {
            return withoutTextFormula(quoted.replace("\"\"", "\""));
        }
        // what looked like the closing quote opens a later cell
        if (next('\n', start, close) < close || quoted.indexOf(separator) >= 0 && rest.contains("\"")) {
            throw unclosedQuote();
        }
        return text.substring(start, position);
    }

    private int closingQuote(int from) {
        int quote = text.indexOf('"', from);
        while (quote >= 0 && text.startsWith("\"\"", quote)) {
            quote = text.indexOf('"', quote + 2);
        }
        if (quote < 0) {
            throw unclosedQuote();
        }
        return quote;
    }

    /** Detects an unclosed quote that a later row happens to close: more than one of the lines is a full row by itself. */
    private boolean containsSeveralRows(String source, int separators) {
        int expected = previousSeparators > 0 ? previousSeparators : separators;
        return expected > 0
                && source.lines().filter(it -> separators(it) >= expected).count() > 1;
    }

    /** Does not count those in quoted cells, or punctuation, which is followed by a space. */
    private long separators(String line) {
        return QUOTED_CELL
                .matcher(line)
                .replaceAll("")
                .replace(separator + " ", "")
                .chars()
                .filter(it -> it == separator)
                .count();
    }

    private int next(char wanted, int from) {
        return next(wanted, from, text.length());
    }

    /** The position of the wanted character or of the end of the line, whichever comes first. */
    private int next(char wanted, int from, int end) {
        int at = from;
        while (at < end && text.charAt(at) != wanted && text.charAt(at) != '\n' && text.charAt(at) != '\r') {
            at++;
        }
        return at;
    }

    /** Exports write {@code ="0123"} to make Excel keep leading zeros. */
    private static String withoutTextFormula(String cell) {
        return cell.startsWith("=\"") && cell.indexOf('"', 2) == cell.length() - 1
                ? cell.substring(2, cell.length() - 1)
                : cell;
    }

    private BadInput unclosedQuote() {
        return new BadInput("problem.sheet-quote", row + 1);
    }
}
