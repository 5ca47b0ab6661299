package org.hito.spreadsheet.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.spreadsheet.table.Sheet;
import org.junit.jupiter.api.Test;

class StruckOutRowsTest {
    private final ByteArrayOutputStream file = new ByteArrayOutputStream();

    @Test
    void xlsxIgnoresTheFontOfEmptyCells() throws IOException {
        try (Workbook workbook = new Workbook(file, "Hito", "1.0")) {
            Worksheet sheet = workbook.newWorksheet("Pagos");
            sheet.value(0, 0, 10);
            sheet.style(0, 1).strikethrough().set();
            sheet.value(1, 0, 20);
            sheet.style(1, 0).strikethrough().set();
        }
        onlyTheSecondRowIsStruckOut("pagos.xlsx");
    }

    @Test
    void xls() throws IOException {
        try (HSSFWorkbook workbook = new HSSFWorkbook()) {
            var font = workbook.createFont();
            font.setStrikeout(true);
            var style = workbook.createCellStyle();
            style.setFont(font);
            var sheet = workbook.createSheet("Pagos");
            sheet.createRow(0).createCell(0).setCellValue(10);
            var cell = sheet.createRow(1).createCell(0);
            cell.setCellValue(20);
            cell.setCellStyle(style);
            workbook.write(file);
        }
        onlyTheSecondRowIsStruckOut("pagos.xls");
    }

    @Test
    void ods() throws IOException {
        String content = """
                <?xml version="1.0"?>
                <document-content><style name="ce1"><text-properties text-line-through-style="solid"/></style>
                <table name="Pagos"><table-row><table-cell><p>Taller</p></table-cell></table-row>
                <table-row><table-cell style-name="ce1"><p>Feria</p></table-cell></table-row></table></document-content>
                """;
        try (ZipOutputStream zip = new ZipOutputStream(file)) {
            zip.putNextEntry(new ZipEntry("mimetype"));
            zip.write("application/vnd.oasis.opendocument.spreadsheet".getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("META-INF/manifest.xml"));
            zip.write("<?xml version=\"1.0\"?><manifest/>".getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("content.xml"));
            zip.write(content.getBytes(StandardCharsets.UTF_8));
        }
        onlyTheSecondRowIsStruckOut("pagos.ods");
    }

    private void onlyTheSecondRowIsStruckOut(String name) {
        assertThat(new SheetReader()
                        .open(name, file.toByteArray())
                        .sheet(row -> 0, null, 0)
                        .lines())
                .extracting(Sheet.Line::struckOut)
                .containsExactly(false, true);
    }
}
