package org.hito.creation.questionnaire;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.poi.xwpf.usermodel.XWPFTableCell;
import org.apache.poi.xwpf.usermodel.XWPFTableRow;
import org.hito.testing.Archives;

/** Fills in a questionnaire by what it shows, as somebody without an account does. */
public final class Consultant {

    private final XWPFDocument file;

    public Consultant(byte[] questionnaire) {
        try {
            file = new XWPFDocument(new ByteArrayInputStream(questionnaire));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The codes of the questions with this label. */
    public List<String> codesOf(String label) {
        return rows().filter(it -> it.getTableCells().size() == 3
                        && it.getCell(1).getText().startsWith(label))
                .map(it -> it.getCell(0).getText())
                .filter(it -> it.matches("\\d+\\.\\d+"))
                .toList();
    }

    String text(String code) {
        return textOf(row(code).getCell(2));
    }

    public Consultant answer(String code, String text) {
        write(row(code).getCell(2), text);
        return this;
    }

    /** Puts an X before each of these choices. */
    Consultant mark(String code, List<String> labels) {
        return answer(
                code,
                text(code)
                        .lines()
                        .map(it -> (labels.contains(it.substring(2)) ? "X " : "") + it.replace('☒', '☐'))
                        .collect(Collectors.joining("\n")));
    }

    /** @param row from 0, below the headings. A row that the table lacks is added */
    Consultant cell(String list, int row, String heading, String text) {
        XWPFTable table = row(list).getTable();
        while (table.getNumberOfRows() <= row + 1) {
            table.createRow();
        }
        List<String> headings =
                row(list).getTableCells().stream().map(XWPFTableCell::getText).toList();
        write(table.getRow(row + 1).getCell(headings.indexOf(heading)), text);
        return this;
    }

    Consultant removeRow(String list, int row) {
        row(list).getTable().removeRow(row + 1);
        return this;
    }

    Consultant removeTable(String list) {
        file.removeBodyElement(file.getPosOfTable(row(list).getTable()));
        return this;
    }

    Consultant addParagraph(String text) {
        file.createParagraph().createRun().setText(text);
        return this;
    }

    public byte[] save() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            file.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** The file with its main XML changed. */
    static byte[] edited(byte[] file, UnaryOperator<String> change) {
        Map<String, byte[]> parts = new LinkedHashMap<>(Archives.parts(file));
        parts.computeIfPresent(
                "word/document.xml",
                (_, xml) ->
                        change.apply(new String(xml, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
        return Archives.of(parts);
    }

    /** Without styles, bookmarks and properties, and with each cell's text inside a content control. */
    static byte[] textOnly(byte[] file) {
        return edited(
                file,
                xml -> xml.replaceAll("<w:(pPr|rPr|tblPr|trPr|tcPr|tblGrid|sectPr)>.*?</w:\\1>|<w:bookmark[^>]*>", "")
                        .replace("<w:tc>", "<w:tc><w:sdt><w:sdtContent>")
                        .replace("</w:tc>", "</w:sdtContent></w:sdt></w:tc>"));
    }

    /** Every text is a tracked insertion after a deletion, and every table ends with a deleted row. */
    static byte[] tracked(byte[] file) {
        return edited(
                file,
                xml -> xml.replace("<w:r>", "<w:del><w:r><w:delText>viejo</w:delText></w:r></w:del><w:ins><w:r>")
                        .replace("</w:r></w:p>", "</w:r></w:ins></w:p>")
                        .replace("</w:r><w:bookmarkEnd", "</w:r></w:ins><w:bookmarkEnd")
                        .replace("<w:ins><w:r/>", "<w:r/>")
                        .replace(
                                "</w:tbl>",
                                "<w:tr><w:trPr><w:del/></w:trPr><w:tc><w:p/></w:tc>"
                                        + "<w:tc><w:p><w:r><w:t>borrada</w:t></w:r></w:p></w:tc></w:tr></w:tbl>"));
    }

    private Stream<XWPFTableRow> rows() {
        return file.getTables().stream().flatMap(it -> it.getRows().stream());
    }

    private XWPFTableRow row(String code) {
        return rows().filter(it -> it.getCell(0).getText().equals(code))
                .findFirst()
                .orElseThrow();
    }

    private static String textOf(XWPFTableCell cell) {
        return cell.getParagraphs().stream().map(XWPFParagraph::getText).collect(Collectors.joining("\n"));
    }

    private static void write(XWPFTableCell cell, String text) {
        while (!cell.getParagraphs().isEmpty()) {
            cell.removeParagraph(0);
        }
        for (String line : text.split("\n", -1)) {
            cell.addParagraph().createRun().setText(line);
        }
    }
}
