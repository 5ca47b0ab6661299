package org.hito.spreadsheet.file;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.ss.util.CellReference;
import org.hito.spreadsheet.table.CellError;

/** Reads an XLSX workbook, strict or transitional. Formulas are never evaluated: their saved result is read. */
final class XlsxParser {

    private static final Pattern ADDRESS = Pattern.compile("([A-Z]{1,3})[0-9]{1,7}");
    private static final Pattern ZERO = Pattern.compile("0(\\.0+)?");

    /** An escaped character. Halves of surrogate pairs stay escaped, because the database rejects a lone one. */
    private static final Pattern ESCAPE = Pattern.compile("_x((?![dD][89a-fA-F])\\p{XDigit}{4})_");

    private final ZipFile zip;
    private final String main;
    private final WorkbookBuilder book;
    private final StringTable strings;
    private final BiFunction<String, Boolean, CellSink> sheets;
    private final Map<Integer, CellFormat> formats = new HashMap<>();
    private final List<CellFormat> styles = new ArrayList<>();
    private final BitSet struckFonts = new BitSet();
    private final BitSet struckStyles = new BitSet();
    private final Map<String, String> pathsById = new HashMap<>();
    private final Map<String, String> pathsByType = new HashMap<>();
    private final Map<String, CellSink> sheetsByPath = new LinkedHashMap<>();
    private final Set<String> commentParts = new HashSet<>();
    private int fonts;
    private boolean from1904;

    /** A library that cannot calculate writes 0 as each result, and asks Excel to calculate when it opens the file. */
    private boolean awaitsCalculation;

    private int row;
    private int column;
    private boolean rowHidden;
    private boolean formula;

    private XlsxParser(
            ZipFile zip,
            String main,
            WorkbookBuilder book,
            StringTable strings,
            BiFunction<String, Boolean, CellSink> sheets) {
        this.zip = zip;
        this.main = main;
        this.book = book;
        this.strings = strings;
        this.sheets = sheets;
    }

    /** @param main the name of the workbook part */
    static void parse(ZipFile zip, String main, WorkbookBuilder book) throws IOException, XMLStreamException {
        parse(zip, main, book, new SharedStrings(book), book::sheet);
    }

    /** @param sheets creates the sink of a sheet from its name and whether it is hidden */
    static void parse(
            ZipFile zip,
            String main,
            WorkbookBuilder book,
            StringTable strings,
            BiFunction<String, Boolean, CellSink> sheets)
            throws IOException, XMLStreamException {
        new XlsxParser(zip, main, book, strings, sheets).readParts();
    }

    private void readParts() throws IOException, XMLStreamException {
        XmlPart.read(zip, ExcelPackage.relationships(main), book, this::relationship);
        XmlPart.read(zip, main, book, this::workbook);
        readOptional("styles", this::styles);
        readOptional("sharedStrings", xml -> {
            if (xml.name().equals("si")) {
                strings.add(value(xml));
            }
        });
        for (var sheet : sheetsByPath.entrySet()) {
            row = -1;
            readComments(sheet.getKey(), sheet.getValue());
            XmlPart.read(zip, sheet.getKey(), book, xml -> sheet(xml, sheet.getValue()));
        }
    }

    private void readComments(String sheet, CellSink grid) throws IOException, XMLStreamException {
        String relationships = ExcelPackage.relationships(sheet);
        if (ExcelPackage.entry(zip, relationships) == null) {
            return;
        }
        AtomicReference<String> comments = new AtomicReference<>("");
        XmlPart.read(zip, relationships, book, xml -> {
            if (xml.attribute("Type").endsWith("/comments")) {
                comments.set(ExcelPackage.resolve(sheet, xml.attribute("Target")));
            }
        });
        String path = Objects.requireNonNull(comments.get());
        // Each part is read once, however many sheets point to it.
        if (commentParts.add(path) && ExcelPackage.entry(zip, path) != null) {
            XmlPart.read(zip, path, book, xml -> {
                Matcher address = ADDRESS.matcher(xml.attribute("ref"));
                if (address.matches()) {
                    grid.comment(Integer.parseInt(address.group().substring(address.end(1))) - 1);
                }
            });
        }
    }

    private void readOptional(String type, XmlPart.Visitor visitor) throws IOException, XMLStreamException {
        String path = pathsByType.getOrDefault(type, ExcelPackage.resolve(main, type + ".xml"));
        if (ExcelPackage.entry(zip, path) != null) {
            XmlPart.read(zip, path, book, visitor);
        }
    }

    private void relationship(XmlPart xml) {
        book.countObject();
        String target = xml.attribute("Target");
        String type = xml.attribute("Type");
        String path = ExcelPackage.resolve(main, target);
        pathsById.put(xml.attribute("Id"), path);
        pathsByType.put(type.substring(type.lastIndexOf('/') + 1), path);
    }

    private void workbook(XmlPart xml) {
        if (xml.name().equals("workbookPr")) {
            from1904 |= xml.flag("date1904");
        } else if (xml.name().equals("calcPr")) {
            awaitsCalculation = xml.flag("fullCalcOnLoad");
        } else if (xml.name().equals("sheet") && !xml.attribute("id").isEmpty()) {
            boolean hidden = Set.of("hidden", "veryHidden").contains(xml.attribute("state"));
            sheetsByPath.put(
                    pathsById.getOrDefault(xml.attribute("id"), ""), sheets.apply(xml.attribute("name"), hidden));
        }
    }

    private void styles(XmlPart xml) throws XMLStreamException {
        switch (xml.name()) {
            case "cellStyleXfs", "dxfs" -> xml.skip();
            case "numFmt" -> {
                book.countObject();
                formats.put(xml.number("numFmtId", 0), CellFormat.of(xml.attribute("formatCode")));
            }
            case "font" -> {
                book.countObject();
                font(xml, fonts++);
            }
            case "xf" -> {
                book.countObject();
                struckStyles.set(styles.size(), struckFonts.get(xml.number("fontId", 0)));
                styles.add(CellFormat.of(xml.number("numFmtId", 0), formats));
            }
            default -> {}
        }
    }

    private void font(XmlPart xml, int index) throws XMLStreamException {
        xml.descendants(it -> {
            if (it.name().equals("strike")) {
                struckFonts.set(index, it.attribute("val").isEmpty() || it.flag("val"));
            }
        });
    }

    private void sheet(XmlPart xml, CellSink grid) throws XMLStreamException {
        switch (xml.name()) {
            case "col" -> {
                if (xml.flag("hidden")) {
                    grid.hideColumns(xml.number("min", 1) - 1, xml.number("max", 1) - 1);
                }
            }
            case "row" -> {
                row = xml.number("r", row + 2) - 1;
                column = -1;
                rowHidden = xml.flag("hidden");
                grid.progress(xml.fractionRead());
            }
            case "c" -> cell(xml, grid);
            case "mergeCell" -> grid.merge(CellRangeAddress.valueOf(xml.attribute("ref")));
            default -> {}
        }
    }

    private void cell(XmlPart xml, CellSink grid) throws XMLStreamException {
        column = column(xml.attribute("r"));
        if (!grid.needs(column)) {
            return;
        }
        String type = xml.attribute("t");
        int style = xml.number("s", 0);
        CellFormat format = style < styles.size() ? styles.get(style) : CellFormat.GENERAL;
        formula = false;
        String value = value(xml).strip();
        if (formula
                && awaitsCalculation
                && ZERO.matcher(value).matches()
                && Set.of("", "n").contains(type)) {
            grid.uncalculated(row, column);
            return;
        }
        if (value.isEmpty()) {
            if (formula && !type.equals("str")) {
                grid.uncalculated(row, column);
            }
            return;
        }
        switch (type) {
            case "s" -> grid.text(row, column, strings.get(Integer.parseInt(value)));
            case "str", "inlineStr" -> grid.text(row, column, value);
            case "b" -> grid.text(row, column, String.valueOf(value.equals("1") || value.equals("true")));
            case "e" -> grid.text(row, column, CellError.is(value) ? value : "#VALUE!");
            case "d" -> grid.put(row, column, format.isoDate(value));
            default -> grid.number(row, column, value, format, from1904);
        }
        if (struckStyles.get(style)) {
            grid.strikeOut(row, column);
        }
        if (rowHidden) {
            grid.hideRow(row);
        }
    }

    private int column(String address) {
        if (address.isEmpty()) {
            return column + 1;
        }
        Matcher parts = ADDRESS.matcher(address);
        if (!parts.matches()) {
            throw book.rejected(SheetReader.BROKEN);
        }
        return CellReference.convertColStringToIndex(parts.group(1));
    }

    /** The content of a cell or a shared string, without phonetic hints. Some programs write both text and value. */
    private String value(XmlPart xml) throws XMLStreamException {
        StringBuilder text = new StringBuilder();
        StringBuilder stored = new StringBuilder();
        xml.descendants(it -> {
            switch (it.name()) {
                case "t" -> it.appendText(text);
                case "v" -> it.appendText(stored);
                case "f" -> formula = true;
                case "rPh" -> it.skip();
                default -> {}
            }
        });
        return ESCAPE.matcher(text.isEmpty() ? stored : text)
                .replaceAll(it -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(it.group(1), 16))));
    }
}
