package org.hito.spreadsheet.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.attoparser.ParseException;
import org.attoparser.config.ParseConfiguration;
import org.attoparser.simple.AbstractSimpleMarkupHandler;
import org.attoparser.simple.SimpleMarkupParser;
import org.hito.platform.file.TextEncoding;
import org.hito.platform.problem.ProblemException;
import org.jspecify.annotations.Nullable;
import org.unbescape.html.HtmlEscape;

/** Reads the tables of a web page into one sheet, as Excel does. Nothing that the page refers to is loaded. */
final class HtmlParser extends AbstractSimpleMarkupHandler {

    private static final Pattern WHITESPACE = Pattern.compile("\\s+");
    private static final Pattern LINE_BREAKS = Pattern.compile("\\h{0,9}\\n[\\h\\n]*+");
    private static final Pattern SPAN = Pattern.compile("[1-9][0-9]{0,3}");
    private static final int LONGEST_ESCAPED = 10 * WorkbookBuilder.LONGEST_TEXT;

    private final GridBuilder grid;
    private final TokenLimitInputStream input;
    private final WorkbookBuilder book;
    private final boolean readsOtherText;
    private final StringBuilder text = new StringBuilder();

    /** For each column, the first row that no cell covers yet. */
    private final int[] firstFreeRow = new int[GridBuilder.COLUMNS];

    private int row = -1;
    private int lastCoveredRow = -1;
    private int column;
    private boolean inCell;
    private boolean inCode;
    private boolean foundCell;

    private HtmlParser(GridBuilder grid, TokenLimitInputStream input, WorkbookBuilder book, boolean readsOtherText) {
        this.readsOtherText = readsOtherText;
        this.input = input;
        this.book = book;
        this.grid = grid;
    }

    /**
     * Returns whether the page has a table.
     *
     * @param readsOtherText whether each line of text around the tables becomes a row
     */
    static boolean parse(byte[] html, Charset charset, GridBuilder grid, WorkbookBuilder book, boolean readsOtherText)
            throws IOException, ParseException {
        TokenLimitInputStream input = new TokenLimitInputStream(new ByteArrayInputStream(html), book);
        HtmlParser handler = new HtmlParser(grid, input, book, readsOtherText);
        ParseConfiguration configuration = ParseConfiguration.htmlConfiguration();
        configuration.setElementBalancing(ParseConfiguration.ElementBalancing.NO_BALANCING);
        try {
            new SimpleMarkupParser(configuration).parse(TextEncoding.reader(input, charset), handler);
        } catch (ParseException e) {
            if (e.getCause() instanceof ProblemException limit) {
                throw limit;
            }
            throw e;
        }
        handler.closeCell();
        handler.addOtherText();
        return handler.foundCell;
    }

    @Override
    public void handleOpenElement(String name, @Nullable Map<String, String> attributes, int line, int col) {
        input.nextToken();
        switch (name.toLowerCase(Locale.ROOT)) {
            case "tr" -> {
                closeCell();
                addOtherText();
                row++;
                column = 0;
            }
            case "td", "th" -> openCell(attributes == null ? Map.of() : attributes);
            case "br", "p", "div", "li", "caption", "h1", "h2", "h3", "h4", "h5", "h6" -> text.append('\n');
            // keeps a footnote number from becoming a digit of the value before it
            case "sup" -> text.append(" (");
            case "script", "style", "title" -> inCode = true;
            default -> {}
        }
    }

    @Override
    public void handleStandaloneElement(
            String name, @Nullable Map<String, String> attributes, boolean minimized, int line, int col) {
        handleOpenElement(name, attributes, line, col);
        handleCloseElement(name, line, col);
    }

    @Override
    public void handleCloseElement(String name, int line, int col) {
        switch (name.toLowerCase(Locale.ROOT)) {
            case "td", "th", "tr" -> closeCell();
            case "table" -> {
                closeCell();
                // a selection may end within a merged cell, which must not reach into what follows
                row = Math.max(row, lastCoveredRow);
            }
            case "sup" -> text.append(')');
            case "script", "style", "title" -> inCode = false;
            default -> {}
        }
    }

    @Override
    public void handleText(char[] buffer, int offset, int length, int line, int col) {
        if ((inCell || readsOtherText) && !inCode) {
            text.append(
                    WHITESPACE.matcher(CharBuffer.wrap(buffer, offset, length)).replaceAll(" "));
            if (text.length() > LONGEST_ESCAPED) {
                throw book.cellTooLong(WorkbookBuilder.LONGEST_TEXT);
            }
        }
    }

    private void openCell(Map<String, String> attributes) {
        closeCell();
        row = Math.max(row, 0);
        while (firstFreeRow[column] > row) {
            GridBuilder.checkColumn(++column);
        }
        int height = span(attributes, "rowspan");
        int width = Math.min(span(attributes, "colspan"), firstFreeRow.length - column);
        Arrays.fill(firstFreeRow, column, column + width, row + height);
        lastCoveredRow = Math.max(lastCoveredRow, row + height - 1);
        // Excel marks the spans that only give a long text room to overflow
        if (!attributes.getOrDefault("style", "").contains("mso-ignore")) {
            grid.merge(row, column, height, width);
        }
        text.setLength(0);
        inCell = true;
        foundCell = true;
    }

    private void closeCell() {
        if (inCell) {
            grid.text(row, column, takeText());
            inCell = false;
        }
    }

    private void addOtherText() {
        takeText().lines().filter(it -> readsOtherText && !it.isBlank()).forEach(it -> grid.text(++row, 0, it));
    }

    private String takeText() {
        String unescaped = HtmlEscape.unescapeHtml(text.toString());
        text.setLength(0);
        return LINE_BREAKS.matcher(unescaped).replaceAll("\n");
    }

    private static int span(Map<String, String> attributes, String name) {
        return attributes.entrySet().stream()
                .filter(it -> it.getKey().equalsIgnoreCase(name)
                        && SPAN.matcher(it.getValue()).matches())
                .mapToInt(it -> Integer.parseInt(it.getValue()))
                .findFirst()
                .orElse(1);
    }
}
