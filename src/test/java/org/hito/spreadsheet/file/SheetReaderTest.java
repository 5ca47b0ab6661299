package org.hito.spreadsheet.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.hito.testing.Archives;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;

/**
 * Tests parsing each supported spreadsheet format, and rejecting files that cannot be read. The files
 * {@code all-cell-types.*} are one workbook in the 1904 date system, saved by LibreOffice in each format.
 */
class SheetReaderTest {

    @ParameterizedTest
    @ValueSource(strings = {"xlsx", "xls", "ods"})
    void everyWorkbookFormatGivesTheSameTable(String extension) throws IOException {
        Workbook book = open(sample("all-cell-types." + extension));
        Sheet sheet = book.sheet(row -> 0, null, null);

        assertThat(sheet.header()).containsExactly("Indicador", "2024 I", "2024 II", "2025 I", "2025 II");
        assertThat(sheet.lines())
                .extracting(it -> String.join(";", it.cells()))
                .containsExactly(
                        "Caña de azúcar;6.164;12.5%;12.5%;05001",
                        "Caña de azúcar;2026-09-30;2026-09;true;2026-09-01",
                        "Fórmulas;3;ab;#DIV/0!",
                        "Iguales;7;7;7;7");
        assertThat(sheet.lines().get(0).multiline(0)).isEqualTo("Caña de\nazúcar");
        assertThat(sheet.lines().get(0).typed(1).number()).isEqualByComparingTo("6.164");
        assertThat(sheet.lines().get(1).typed(0).copy()).isTrue();
        assertThat(sheet.left())
                .extracting(it -> it.kind() + " " + it.words())
                .containsExactly(
                        "TITLE Cuentas",
                        "FOOTNOTE Zona norte",
                        "FOOTNOTE Fuente: inventada",
                        "HIDDEN_ROW Fórmulas",
                        "HIDDEN_COLUMN 2024 II",
                        "HIDDEN_SHEET Oculta");
        assertThat(book.sheet(row -> 0, "oculta", null).name()).isEqualTo("Oculta");
        assertThat(book.sheet(row -> 0, "2", null).name()).isEqualTo("Oculta");
        assertThatThrownBy(() -> book.sheet(row -> 0, "3", null)).isInstanceOf(BadInput.class);
    }

    @Test
    void mergedHeadingsSurviveSavingAsCsv() throws IOException {
        assertThat(read(sample("all-cell-types.csv")).header())
                .containsExactly("Indicador", "2024 I", "2024 II", "2025 I", "2025 II");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            excel-97.xls                       | 5 | Jardín;Támesis;Urrao
            html-saved-as.xls                  | 5 | Jardín;Támesis;Urrao
            libreoffice.ods                    | 5 | Jardín;Támesis;Urrao
            title-with-comma-actors.csv        | 5 | Jardín;Támesis;Urrao
            double-encoded-accents.csv         | 2 | Jardín
            footnotes-actors.csv               | 1 | Jardín;Támesis
            footnotes-measurements.csv         | 2 | 100;110
            dane-quarters-with-marks.xlsx      | 8 | 108;18
            strict-ooxml.xlsx                  | 1 | 2026-11-03;2026-10-05;2026-09-28
            date-system-1904-measurements.xlsx | 1 | 2026-09-30;2026-10-31
            date-cell-with-time.xlsx           | 1 | 2026-11-07
            percent-formats.xlsx               | 2 | 12.5%;14%;12.5%
            """)
    void readsTheSample(String file, int column, String values) throws IOException {
        assertThat(read(sample(file)).column(column)).extracting(Cell::text).containsExactly(values.split(";"));
    }

    @Test
    void readsALongXlsWhoseTextsSpanManyRecords() throws IOException {
        List<String> names = IntStream.range(0, 3_000)
                .mapToObj(it -> (it % 2 == 0 ? "Peña " : "Łódź ") + it)
                .toList();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            var sheet = book.createSheet();
            names.forEach(it ->
                    sheet.createRow(sheet.getLastRowNum() + 1).createCell(0).setCellValue(it));
            book.write(out);
        }

        assertThat(open(out.toByteArray()).grids().get(0).rows())
                .extracting(Sheet.Line::words)
                .isEqualTo(names);
    }

    /** The first file is over 5 MB. The second is far smaller, but POI would allocate all its empty cells. */
    @ParameterizedTest
    @CsvSource({"1, 200, 30000", "2, 50000, 1"})
    @AtDepth(Depth.CI)
    void rejectsAnXlsThatWouldTakeTooMuchMemory(int sheets, int rows, int length) throws IOException {
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            for (int i = 0; i < sheets; i++) {
                var sheet = book.createSheet();
                IntStream.range(0, rows)
                        .forEach(it -> sheet.createRow(it).createCell(255).setCellValue(it % 200 + "x".repeat(length)));
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            book.write(out);

            assertThatThrownBy(() -> open(out.toByteArray()))
                    .isInstanceOfSatisfying(
                            TooLarge.class, it -> assertThat(it.messageKey()).isEqualTo("problem.sheet-xls-size"));
        }
    }

    @Test
    void readsHtmlWithoutClosingTags() {
        String html =
                "<TABLE><TR><TH>A<TH>B<TR><TD ROWSPAN=2>Pe&ntilde;a<br>Alta<TD>1<sup>2</sup><TR><TD>3<script>x</script>";

        assertThat(read(html.getBytes(StandardCharsets.UTF_8)).lines())
                .extracting(Sheet.Line::cells)
                .containsExactly(List.of("Peña Alta", "1 (2)"), List.of("Peña Alta", "3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"%PDF-1.4", "<?xml version=\"1.0\"?><Workbook/>", "<html><frameset>", "MIME-Version: 1.0"})
    void explainsHowToSaveOtherFormats(String content) {
        assertRejected(content.getBytes(StandardCharsets.UTF_8), SheetReader.UNSUPPORTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"xlsx", "xls", "ods"})
    void rejectsATruncatedWorkbook(String extension) throws IOException {
        byte[] whole = sample("all-cell-types." + extension);

        assertRejected(Arrays.copyOf(whole, whole.length / 2), SheetReader.BROKEN);
    }

    @Test
    void namesThePasswordOfAnOdsFile() throws IOException {
        Map<String, byte[]> parts = Archives.parts(sample("libreoffice.ods"));
        parts.put("content.xml", new byte[] {-3, 17, 92, -120});
        assertRejected(Archives.of(parts), SheetReader.BROKEN);

        parts.remove("META-INF/manifest.xml");
        parts.put("META-INF/manifest.xml", "<manifest:encryption-data/>".getBytes(StandardCharsets.UTF_8));
        assertRejected(Archives.of(parts), SheetReader.LOCKED);
    }

    @Test
    @AtDepth(Depth.CI)
    void theFilesOfOneUploadShareTheLimits() {
        byte[] wide = (";".repeat(1_999) + "x\n").repeat(1_600).getBytes(StandardCharsets.UTF_8);
        CellBudget used = new CellBudget();
        new SheetReader().open("first.csv", wide, used);

        assertThatThrownBy(() -> new SheetReader().open("second.csv", wide, used))
                .isInstanceOf(TooLarge.class);
    }

    private static void assertRejected(byte[] content, String key) {
        assertThatThrownBy(() -> open(content))
                .isInstanceOfSatisfying(
                        WrongFileType.class, it -> assertThat(it.messageKey()).isEqualTo(key));
    }

    private static Sheet read(byte[] content) {
        return open(content).sheet(row -> 0, null, null);
    }

    private static Workbook open(byte[] content) {
        return new SheetReader().open("file", content);
    }

    private static byte[] sample(String name) throws IOException {
        return new ClassPathResource("spreadsheets/" + name).getContentAsByteArray();
    }
}
