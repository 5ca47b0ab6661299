package org.hito.spreadsheet.file;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.input.UnsynchronizedBufferedReader;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;

/**
 * Hands text to Commons CSV one line at a time, so that it never reads beyond a row. It limits the length of a row, and
 * protects the quotes of a cell such as {@code "La Cañada" S.A.S.}, which the library would reject or drop.
 */
final class CsvLines extends Reader {

    private static final int LONGEST_ROW = 250_000;

    private final UnsynchronizedBufferedReader source;
    private final List<String> lines = new ArrayList<>();
    private Reader line = Reader.nullReader();
    private String separator = "";
    private Pattern quoted = Pattern.compile("");
    private int rowNumber;
    private int rowLength;
    private long position;

    CsvLines(Reader source) {
        this.source = new UnsynchronizedBufferedReader(source);
    }

    /** Reads the first line of the next row. Returns false at the end of the text. */
    boolean nextRow() throws IOException {
        lines.clear();
        rowLength = 0;
        rowNumber++;
        return nextLine();
    }

    /** Offers the row that {@link #nextRow} has started to the library. */
    void offer(char rowSeparator) {
        if (separator.indexOf(rowSeparator) < 0) {
            separator = String.valueOf(rowSeparator);
            String text = "[^\\x{%x}]".formatted((int) rowSeparator);
            quoted = Pattern.compile("(?<!" + text + ") *+\"((?:[^\"]++|\"\")*+)(?:\"( *+" + text + "++)?)?");
        }
        offerLine();
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        int read = line.read(buffer, offset, length);
        if (read < 0 && nextLine()) {
            offerLine();
            return line.read(buffer, offset, length);
        }
        return read;
    }

    /** Every line but the first of a row starts within a quoted cell. */
    private void offerLine() {
        String opening = lines.size() > 1 ? "\"" : "";
        String text = opening + lines.getLast();
        if (text.contains("\"")) {
            text = quoted.matcher(text).replaceAll(this::protect);
        }
        line = new StringReader(text.substring(opening.length()) + "\n");
    }

    private String protect(MatchResult cell) {
        String rest = cell.group(2);
        if (rest == null || rest.isBlank()) {
            return "$0";
        }
        // what looked like the closing quote opens a later cell
        if ((lines.size() > 1 && cell.start() == 0) || (cell.group(1).contains(separator) && rest.contains("\""))) {
            throw unclosedQuote();
        }
        return Matcher.quoteReplacement('"' + cell.group().replace("\"", "\"\"") + '"');
    }

    private boolean nextLine() throws IOException {
        int next = source.read();
        if (next < 0) {
            return false;
        }
        StringBuilder text = new StringBuilder();
        for (; ; next = source.read()) {
            position++;
            if (++rowLength > LONGEST_ROW) {
                throw lines.isEmpty()
                        ? new TooLarge("problem.sheet-row-length", rowNumber, LONGEST_ROW)
                        : unclosedQuote();
            }
            if (next < 0 || next == '\n' || next == '\r') {
                break;
            }
            text.append((char) next);
        }
        if (next == '\r' && source.peek() == '\n') {
            position += source.skip(1);
        }
        lines.add(text.toString());
        return true;
    }

    /** The lines of the current row that have been read. */
    List<String> ofRow() {
        return lines;
    }

    long position() {
        return position;
    }

    BadInput unclosedQuote() {
        return new BadInput("problem.sheet-quote", rowNumber);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
