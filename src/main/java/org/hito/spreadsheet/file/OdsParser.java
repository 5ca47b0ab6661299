package org.hito.spreadsheet.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.hito.platform.file.OfficeFileValidator;
import org.hito.spreadsheet.table.CellError;
import org.hito.spreadsheet.table.NamedCurrency;

/** Reads an OpenDocument spreadsheet. Each cell has both its value and its displayed text, which reveals its format. */
final class OdsParser {

    private static final Pattern DATE_PARTS = Pattern.compile("(?: de |[^\\p{L}\\d])++");
    private static final Pattern PADDED = Pattern.compile("0\\d+");

    private record Content(int column, int repeats, String type, String value, String shown, boolean struck) {}

    private final WorkbookBuilder book;
    private final GridBuilder grid;
    private final Set<String> struckStyles;
    private final BitSet struckColumns = new BitSet();
    private int row;
    private int column;
    private int declaredColumns;

    private OdsParser(WorkbookBuilder book, GridBuilder grid, Set<String> struckStyles) {
        this.struckStyles = struckStyles;
        this.book = book;
        this.grid = grid;
    }

    static void parse(ZipFile zip, WorkbookBuilder book) throws IOException, XMLStreamException {
        Set<String> hiddenStyles = new HashSet<>();
        Set<String> struckStyles = new HashSet<>();
        XmlPart.read(zip, OfficeFileValidator.OPEN_DOCUMENT, book, xml -> {
            if (xml.name().equals("style")) {
                book.countObject();
                String style = xml.attribute("name");
                xml.descendants(it -> {
                    if (it.attribute("display").equals("false")) {
                        hiddenStyles.add(style);
                    }
                    if (!Set.of("", "none").contains(it.attribute("text-line-through-style"))) {
                        struckStyles.add(style);
                    }
                });
            } else if (xml.name().equals("table")) {
                GridBuilder grid =
                        book.sheet(xml.attribute("name"), hiddenStyles.contains(xml.attribute("style-name")));
                xml.descendants(new OdsParser(book, grid, struckStyles)::table);
            }
        });
    }

    private void table(XmlPart xml) throws XMLStreamException {
        if (xml.name().equals("table-column")) {
            int first = declaredColumns;
            declaredColumns += xml.number("number-columns-repeated", 1);
            if (hidden(xml)) {
                grid.hideColumns(first, declaredColumns - 1);
            }
            if (struckStyles.contains(xml.attribute("default-cell-style-name"))) {
                struckColumns.set(Math.min(first, GridBuilder.COLUMNS), Math.min(declaredColumns, GridBuilder.COLUMNS));
            }
        } else if (xml.name().equals("table-row")) {
            row(xml);
        }
    }

    private void row(XmlPart xml) throws XMLStreamException {
        int end = Math.addExact(row, xml.number("number-rows-repeated", 1));
        boolean hidden = hidden(xml);
        List<Content> cells = new ArrayList<>();
        column = 0;
        xml.descendants(it -> cell(it, cells));
        for (; row < end && !cells.isEmpty(); row++) {
            cells.forEach(this::put);
            if (hidden) {
                grid.hideRow(row);
            }
        }
        row = end;
    }

    private void cell(XmlPart xml, List<Content> cells) throws XMLStreamException {
        int repeats = Math.max(1, xml.number("number-columns-repeated", 1));
        grid.merge(row, column, xml.number("number-rows-spanned", 1), xml.number("number-columns-spanned", 1));
        boolean covered = xml.name().equals("covered-table-cell");
        boolean formula = !xml.attribute("formula").isEmpty();
        String type = xml.attribute("value-type");
        String value = xml.attribute(type.equals("date") || type.equals("boolean") ? type + "-value" : "value");
        String style = xml.attribute("style-name");
        boolean struck = style.isEmpty() ? struckColumns.get(column) : struckStyles.contains(style);
        String paragraphs = paragraphs(xml);
        String shown = paragraphs.strip();
        if (formula && type.isEmpty() && paragraphs.isEmpty()) {
            grid.uncalculated(row, column);
        } else if (!covered && !CellCleaner.clean(value + shown).isBlank()) {
            GridBuilder.checkColumn(column);
            // hashes only mean that the column is too narrow for its value
            boolean text = value.isEmpty() || CellError.is(shown) && !shown.startsWith("##");
            cells.add(new Content(column, repeats, text ? "string" : type, value, shown, struck));
        }
        column = Math.addExact(column, repeats);
    }

    private void put(Content cell) {
        for (int at = cell.column; at < cell.column + cell.repeats; at++) {
            switch (cell.type) {
                case "float", "currency", "percentage" -> grid.number(row, at, cell.value, numberFormat(cell), false);
                case "date" -> grid.put(row, at, dateFormat(cell).isoDate(cell.value));
                case "boolean" -> grid.text(row, at, String.valueOf(cell.value.equals("true")));
                default -> {
                    book.countCells(1);
                    grid.text(row, at, cell.shown);
                }
            }
            if (cell.struck) {
                grid.strikeOut(row, at);
            }
        }
    }

    private static CellFormat numberFormat(Content cell) {
        if (cell.type.equals("percentage")) {
            return new CellFormat(CellFormat.Kind.PERCENT);
        }
        return cell.shown.contains("%")
                ? new CellFormat(CellFormat.Kind.PERCENT_SIGN)
                : new CellFormat(
                        CellFormat.Kind.NUMBER,
                        PADDED.matcher(cell.shown).matches() ? cell.shown.length() : 0,
                        false,
                        NamedCurrency.in(cell.shown.replaceAll("\\d", " ")));
    }

    private static CellFormat dateFormat(Content cell) {
        String year = cell.value.substring(0, 4);
        if (cell.shown.equals(year)) {
            return new CellFormat(CellFormat.Kind.YEAR);
        }
        List<String> parts = List.of(DATE_PARTS.split(cell.shown));
        boolean month = parts.size() == 2
                ? parts.contains(year) || parts.contains(year.substring(2))
                : parts.size() == 1 && !cell.shown.isEmpty() && Character.isLetter(cell.shown.charAt(0));
        return new CellFormat(month ? CellFormat.Kind.MONTH : CellFormat.Kind.DATE);
    }

    /** The text of a cell, without its comments and drawings. */
    private String paragraphs(XmlPart cell) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        cell.descendants(child -> {
            if (child.name().equals("p")) {
                child.content(text, it -> whitespace(it, text));
                text.append('\n');
            } else {
                child.skip();
            }
        });
        return text.toString();
    }

    private void whitespace(XmlPart xml, StringBuilder text) {
        if (xml.name().equals("line-break")) {
            text.append('\n');
        } else if (xml.name().equals("s") || xml.name().equals("tab")) {
            int spaces = xml.number("c", 1);
            book.checkLength((long) text.length() + spaces, WorkbookBuilder.LONGEST_TEXT);
            String run = " ".repeat(spaces);
            book.countText(run);
            text.append(run);
        }
    }

    private static boolean hidden(XmlPart xml) {
        return Set.of("collapse", "filter").contains(xml.attribute("visibility"));
    }
}
