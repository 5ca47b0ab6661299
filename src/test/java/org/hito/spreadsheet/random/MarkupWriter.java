package org.hito.spreadsheet.random;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes XLSX, ODS and HTML directly, without the libraries that read them. */
final class MarkupWriter {

    private static final String OOXML = "http://schemas.openxmlformats.org/";
    private static final String STRICT = "http://purl.oclc.org/ooxml/";
    private static final String ODS = "application/vnd.oasis.opendocument.spreadsheet";

    private MarkupWriter() {}

    static byte[] html(List<List<WrittenCell>> rows) {
        String table = table(
                rows,
                "tr",
                it -> it.equals(WrittenCell.COVERED)
                        ? ""
                        : "<td colspan='%d' rowspan='%d'>%s</td>".formatted(it.columns(), it.rows(), it.shown()));
        return ("<html><body><table>" + table + "</table></body></html>").getBytes(StandardCharsets.UTF_8);
    }

    static byte[] ods(List<List<WrittenCell>> rows) throws IOException {
        return zip("mimetype", ODS, "META-INF/manifest.xml", """
                <manifest:manifest xmlns:manifest="urn:oasis:names:tc:opendocument:xmlns:manifest:1.0">
                <manifest:file-entry manifest:full-path="/" manifest:media-type="%s"/>
                <manifest:file-entry manifest:full-path="content.xml" manifest:media-type="text/xml"/>
                </manifest:manifest>""".formatted(ODS), "content.xml", """
                <?xml version="1.0" encoding="UTF-8"?>
                <office:document-content xmlns:office="%1$s:office:1.0" xmlns:table="%1$s:table:1.0" xmlns:text="%1$s:text:1.0">
                <office:body><office:spreadsheet><table:table table:name="Datos">%2$s</table:table></office:spreadsheet></office:body>
                </office:document-content>""".formatted(
                "urn:oasis:names:tc:opendocument:xmlns", table(rows, "table:table-row", MarkupWriter::odsCell)));
    }

    static byte[] xlsx(List<List<WrittenCell>> rows, TableFormat format) throws IOException {
        boolean strict = format == TableFormat.XLSX_STRICT;
        String main = strict ? STRICT + "spreadsheetml/main" : OOXML + "spreadsheetml/2006/main";
        String relations =
                strict ? STRICT + "officeDocument/relationships" : OOXML + "officeDocument/2006/relationships";
        return zip(
                "[Content_Types].xml",
                """
                <Types xmlns="%1$spackage/2006/content-types">
                <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
                <Override PartName="/xl/workbook.xml" ContentType="%2$s.sheet.main+xml"/>
                <Override PartName="/xl/styles.xml" ContentType="%2$s.styles+xml"/>
                <Override PartName="/xl/worksheets/sheet1.xml" ContentType="%2$s.worksheet+xml"/>
                </Types>""".formatted(OOXML, "application/vnd.openxmlformats-officedocument.spreadsheetml"),
                "_rels/.rels",
                """
                <Relationships xmlns="%spackage/2006/relationships">
                <Relationship Id="rId1" Type="%s/officeDocument" Target="xl/workbook.xml"/>
                </Relationships>""".formatted(OOXML, relations),
                "xl/_rels/workbook.xml.rels",
                """
                <Relationships xmlns="%1$spackage/2006/relationships">
                <Relationship Id="rId1" Type="%2$s/worksheet" Target="worksheets/sheet1.xml"/>
                <Relationship Id="rId2" Type="%2$s/styles" Target="styles.xml"/>
                </Relationships>""".formatted(OOXML, relations),
                "xl/workbook.xml",
                """
                <workbook xmlns="%s" xmlns:r="%s"><workbookPr date1904="%d"/>
                <sheets><sheet name="Datos" sheetId="1" r:id="rId1"/></sheets></workbook>""".formatted(main, relations, format == TableFormat.XLSX_1904 ? 1 : 0),
                "xl/styles.xml",
                """
                <styleSheet xmlns="%s">
                <cellXfs count="3"><xf numFmtId="0"/><xf numFmtId="10"/><xf numFmtId="14"/></cellXfs></styleSheet>""".formatted(main),
                "xl/worksheets/sheet1.xml",
                "<worksheet xmlns='%s'>%s</worksheet>".formatted(main, sheet(rows, format)));
    }

    private static String sheet(List<List<WrittenCell>> rows, TableFormat format) {
        StringBuilder data = new StringBuilder();
        StringBuilder merges = new StringBuilder();
        for (int row = 1; row <= rows.size(); row++) {
            data.append("<row r='%d'>".formatted(row));
            int column = 'A';
            for (WrittenCell cell : rows.get(row - 1)) {
                if (!cell.shown().isEmpty()) {
                    data.append(xlsxCell("%c%d".formatted(column, row), cell, format));
                }
                if (cell.columns() * cell.rows() > 1) {
                    merges.append("<mergeCell ref='%c%d:%c%d'/>"
                            .formatted(column, row, column + cell.columns() - 1, row + cell.rows() - 1));
                }
                column++;
            }
            data.append("</row>");
        }
        return "<sheetData>" + data + "</sheetData>"
                + (merges.isEmpty() ? "" : "<mergeCells>" + merges + "</mergeCells>");
    }

    private static String xlsxCell(String address, WrittenCell cell, TableFormat format) {
        if (cell.stored() instanceof BigDecimal number) {
            // Excel saves the nearest binary fraction with 17 digits.
            BigDecimal saved = new BigDecimal(number.doubleValue(), new MathContext(17));
            return "<c r='%s' s='%d'><v>%s</v></c>".formatted(address, cell.percent() ? 1 : 0, saved);
        }
        if (cell.stored() instanceof LocalDate day) {
            LocalDate zero = format == TableFormat.XLSX_1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30);
            return format == TableFormat.XLSX_STRICT
                    ? "<c r='%s' s='2' t='d'><v>%s</v></c>".formatted(address, day)
                    : "<c r='%s' s='2'><v>%d</v></c>".formatted(address, ChronoUnit.DAYS.between(zero, day));
        }
        return "<c r='%s' t='inlineStr'><is><t>%s</t></is></c>".formatted(address, cell.shown());
    }

    private static String odsCell(WrittenCell cell) {
        if (cell.equals(WrittenCell.COVERED)) {
            return "<table:covered-table-cell/>";
        }
        String value = "office:value-type='string'";
        if (cell.stored() instanceof BigDecimal number) {
            value = "office:value-type='%s' office:value='%s'"
                    .formatted(cell.percent() ? "percentage" : "float", number);
        } else if (cell.stored() instanceof LocalDate day) {
            value = "office:value-type='date' office:date-value='%s'".formatted(day);
        }
        return """
                <table:table-cell %s table:number-columns-spanned="%d" table:number-rows-spanned="%d">
                <text:p>%s</text:p></table:table-cell>""".formatted(value, cell.columns(), cell.rows(), cell.shown());
    }

    private static String table(List<List<WrittenCell>> rows, String rowTag, Function<WrittenCell, String> markup) {
        return rows.stream()
                .map(row -> row.stream()
                        .map(markup)
                        .collect(Collectors.joining("", "<" + rowTag + ">", "</" + rowTag + ">")))
                .collect(Collectors.joining());
    }

    private static byte[] zip(String... namesAndContents) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (int i = 0; i < namesAndContents.length; i += 2) {
                byte[] content = namesAndContents[i + 1].getBytes(StandardCharsets.UTF_8);
                CRC32 checksum = new CRC32();
                checksum.update(content);
                // ODS requires an uncompressed first entry.
                ZipEntry entry = new ZipEntry(namesAndContents[i]);
                entry.setMethod(ZipEntry.STORED);
                entry.setSize(content.length);
                entry.setCrc(checksum.getValue());
                zip.putNextEntry(entry);
                zip.write(content);
            }
        }
        return bytes.toByteArray();
    }
}
