package org.hito.spreadsheet.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.hito.platform.download.Csv;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.Sheet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CsvParserTest {

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "windows-1252", "UTF-16"})
    void decodesUtf8Utf16AndWindows1252(String charset) {
        Sheet sheet = read("Razón social;Municipio\r\nTejidos Ñandú;Itagüí\r\n", Charset.forName(charset));

        assertThat(sheet.header()).containsExactly("Razón social", "Municipio");
        assertThat(sheet.lines().get(0).cells()).containsExactly("Tejidos Ñandú", "Itagüí");
    }

    @Test
    void stripsTheUtf8ByteOrderMark() {
        assertThat(read("\ufeffNombre,NIT\nUna,1", StandardCharsets.UTF_8).header())
                .containsExactly("Nombre", "NIT");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"a,b,c\";d\nx;1,5",
                "Lista, junio\na;b\nx;1,5",
                "a,b\nx,\"1,5\"",
                "a\tb;c\nx\t1,5",
                "sep=:\na:b\nx:1,5",
                "a|b\rx|1,5",
                "a; b\nx; \"1,5\"",
                "a;b\n\u200bx\u00a0;=\"1,5\""
            })
    void detectsTheSeparator(String text) {
        assertThat(read(text, StandardCharsets.UTF_8).lines())
                .extracting(Sheet.Line::cells)
                .containsExactly(List.of("x", "1,5"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pérez, Ana", "\"La Cañada\" S.A.S.", "Tubos de 5\"", "SÃO PAULO"})
    void keepsPunctuationInASingleColumn(String name) {
        assertThat(read("Nombre\n" + name, StandardCharsets.UTF_8)
                        .lines()
                        .get(0)
                        .cells())
                .containsExactly(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x;\"y\nz;w", "x;\"y\nz;\"w\"", "x;\"y\nz;5\"\nu;v", "\"x;y\nz\";w", "\"x;\"y\""})
    void namesTheRowOfAnUnclosedQuote(String rows) {
        assertThatThrownBy(() -> read("a;b\n" + rows, StandardCharsets.UTF_8))
                .isInstanceOfSatisfying(BadInput.class, it -> {
                    assertThat(it.messageKey()).isEqualTo("problem.sheet-quote");
                    assertThat(it.args()).containsExactly(2);
                });
    }

    @Test
    void pastedLinesMayMixTabsAndSemicolons() {
        assertThat(new SheetReader().paste("x\t1,5\nx;1,5").grids().get(0).rows())
                .extracting(it -> it.cell(1))
                .containsExactly("1,5", "1,5");
    }

    @Test
    void quotesAndLineBreaksInCellsAreKeptAndLinesCountedAsASpreadsheetDoes() {
        Sheet sheet = read("Nombre;Tipo\n\"La \"\"Uno\"\"\nS.A.\";FIRM\n;\n\nDos;FIRM\n", StandardCharsets.UTF_8);

        assertThat(sheet.lines()).extracting(Sheet.Line::number).containsExactly(2, 5);
        assertThat(sheet.lines().get(0).multiline(0)).isEqualTo("La \"Uno\"\nS.A.");
        assertThat(sheet.lines().get(1).cell(9)).isEmpty();
    }

    @Test
    void formulaEscapingOfTheCsvExportRoundTrips() {
        List<String> names = List.of("=1+1 Igual", "'=ya marcada", "'comillas'", "-");

        Sheet sheet = read(
                "Nombre\r\n" + names.stream().map(Csv::line).collect(Collectors.joining()), StandardCharsets.UTF_8);

        assertThat(sheet.lines()).extracting(it -> it.cell(0)).isEqualTo(names);
    }

    @Test
    void rejectsBinaryContentAndTooManyLines() {
        assertThatThrownBy(() -> read("Nombre\0;Tipo\n", StandardCharsets.UTF_8))
                .isInstanceOf(WrongFileType.class);
        String line = "Una;FIRM\n";
        assertThat(read("Nombre;Tipo\n" + line.repeat(Sheet.MAX_LINES), StandardCharsets.UTF_8)
                        .lines())
                .hasSize(Sheet.MAX_LINES);
        assertThatThrownBy(() -> read("Nombre;Tipo\n" + line.repeat(Sheet.MAX_LINES + 1), StandardCharsets.UTF_8))
                .isInstanceOf(TooLarge.class);
        assertThat(read("\n\n", StandardCharsets.UTF_8).header()).isEqualTo(List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"MARíA MUñOZ PEñA", "François Conceição", "Tubos de ½ pulgada"})
    void oneOddCellDoesNotChangeTheEncodingOfAFile(String name) {
        Sheet sheet = read("Nombre\n" + name + "\nJosé Muñoz".repeat(10), Charset.forName("windows-1252"));

        assertThat(sheet.lines()).extracting(Sheet.Line::words).containsOnly(name, "José Muñoz");
        assertThat(sheet.left()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "windows-1252", "x-UTF-16LE-BOM", "UTF-16BE"})
    void aFileOfOneRowIsDecoded(String charset) {
        Sheet sheet = read("Débito;Crédito;Tercero\n1;0;Comercializadora de la Costa", Charset.forName(charset));

        assertThat(sheet.header()).containsExactly("Débito", "Crédito", "Tercero");
        assertThat(sheet.left()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"La Cañada\" S.A.S.", "\"Hotel \"El Prado\" S.A.\"", "\"Uno; dos\" y $3", "Tubo de 5\""})
    void aStrayQuoteLosesNothingBesideQuotedCells(String name) {
        Sheet sheet = read("a;b;c\n\"x;\"\"y\"\" z\n\"\"w\"\" v\";" + name + ";\"1;2\"", StandardCharsets.UTF_8);

        assertThat(sheet.lines())
                .extracting(Sheet.Line::cells)
                .containsExactly(List.of("x;\"y\" z \"w\" v", name, "1;2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Local de 80 m²", "Tanque de 5 M³ en Jericó", "Tubo de ½", "Lote de 3×4 ±1"})
    void aSymbolOfMeasurementDoesNotMakeAShortWindowsFileUnreadable(String note) {
        assertThat(read("Nota\n" + note, Charset.forName("windows-1252")).lines())
                .extracting(Sheet.Line::words)
                .containsExactly(note);
    }

    private static Sheet read(String text, Charset charset) {
        return new SheetReader().open("hoja.csv", text.getBytes(charset)).sheet(row -> 0, null, null);
    }
}
