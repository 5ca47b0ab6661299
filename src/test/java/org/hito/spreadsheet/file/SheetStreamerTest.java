package org.hito.spreadsheet.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.dhatim.fastexcel.VisibilityState;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.platform.problem.ProblemException;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ByteArrayResource;

/** Tests that reading a spreadsheet row by row gives the same rows for every file format, encoding and separator. */
class SheetStreamerTest {

    private static final List<String> EXPECTED = List.of("1=MEDELLÍN", "2=Aburrá, Sur");

    private final List<Integer> progress = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {"UTF-8 , true", "UTF-8 | false", "windows-1252 ; false", "UTF-16LE ; true", "UTF-16 , false"})
    void encodingsSeparatorsAndTitlesDoNotMatter(Charset charset, String separator, boolean mark) {
        String table = "\"NIT\"#Otra#Cámara\r\n1#x#MEDELLÍN\r\n\r\n2#\"a\nb\"#\"Aburrá, Sur\"".replace("#", separator);

        assertThat(read(((mark ? "\ufeff" : "Registro mercantil\n") + table).getBytes(charset)))
                .isEqualTo(EXPECTED);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "windows-1252", "UTF-16"})
    void theFirstAccentMayComeLate(Charset charset) {
        String table = "nit;otra;camara\n" + ("1;" + "de la costa ".repeat(100) + ";Cali\n").repeat(2_000);

        assertThat(read((table + "2;;CAFÉ\u00a0\n3;;MEDELLÍN").getBytes(charset)))
                .endsWith("2=CAFÉ", "3=MEDELLÍN");
    }

    @Test
    void aStrayByteGarblesNoOtherCellOfAFileInUtf8() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write("\ufeffnit;camara\n1;MEDELLÍN\n".getBytes(StandardCharsets.UTF_8));
        file.write("2;Aburrá, Sur".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(read(file.toByteArray())).isEqualTo(EXPECTED);
    }

    @Test
    void rowsSurviveTheEdgesOfTheBuffer() {
        Random random = new Random(7);
        List<String> expected = new ArrayList<>();
        StringBuilder csv = new StringBuilder("nit,otra,camara\r\n");
        for (int row = 0; row < 10_000; row++) {
            csv.append(row)
                    .append(",\"")
                    .append("x".repeat(random.nextInt(300)))
                    .append("\n\"\"\",Ñ\r\n");
            expected.add(row + "=Ñ");
        }

        assertThat(read(csv.toString().getBytes(StandardCharsets.UTF_8))).isEqualTo(expected);
        assertThat(progress).isNotEmpty().isSorted().anyMatch(it -> it > 30 && it < 70);
    }

    @Test
    void workbooksAndHtmlGiveTheSameRows() throws IOException {
        String html = "<table><tr><td>nit<td>camara<tr><td>1<td>MEDELLÍN<tr><td>2<td>Aburrá, Sur</table>";

        assertThat(read(workbookWithAHiddenCopy())).isEqualTo(EXPECTED);
        assertThat(progress).isNotEmpty().allMatch(it -> it > 0 && it <= 100);
        assertThat(read(html.getBytes(StandardCharsets.UTF_8))).isEqualTo(EXPECTED);
    }

    @Test
    void doubtfulFilesAreRejected() {
        rejects(new byte[0], "problem.file-empty");
        rejects(
                ("nit,camara\n1,\"a\n" + "2,b\n".repeat(200_000)).getBytes(StandardCharsets.UTF_8),
                "problem.sheet-quote");
        rejects(("nit,camara\n1," + "b,".repeat(400_000)).getBytes(StandardCharsets.UTF_8), "problem.sheet-row-length");
    }

    private void rejects(byte[] file, String key) {
        assertThatThrownBy(() -> read(file))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        it -> assertThat(it.messageKey()).isEqualTo(key));
    }

    private static byte[] workbookWithAHiddenCopy() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook book = new Workbook(bytes, "Test", "1.0")) {
            book.newWorksheet("Notas").value(0, 0, "Corte de marzo");
            for (VisibilityState visibility : List.of(VisibilityState.VISIBLE, VisibilityState.HIDDEN)) {
                Worksheet sheet = book.newWorksheet("Datos");
                sheet.setVisibilityState(visibility);
                sheet.value(0, 1, "nit");
                sheet.value(0, 3, "camara");
                sheet.value(1, 1, 1);
                sheet.value(1, 3, "MEDELLÍN");
                sheet.value(2, 1, 2);
                sheet.value(2, 2, "Otra");
                sheet.inlineString(2, 3, "Aburrá, Sur");
            }
        }
        return bytes.toByteArray();
    }

    private List<String> read(byte[] file) {
        List<String> rows = new ArrayList<>();
        new SheetStreamer(new SheetReader()).read("extract", new ByteArrayResource(file), new RowHandler() {
            private List<String> headings = List.of();

            @Override
            public void startSheet() {
                headings = List.of();
            }

            @Override
            public boolean needs(int column) {
                return true;
            }

            @Override
            public void row(Sheet.Line row) {
                if (headings.contains("nit")) {
                    rows.add(row.cell(headings.indexOf("nit")) + "=" + row.cell(headings.indexOf("camara")));
                } else {
                    headings = row.cells().stream().map(NameNormaliser::of).toList();
                }
            }

            @Override
            public void progress(int percent) {
                progress.add(percent);
            }
        });
        return rows;
    }
}
