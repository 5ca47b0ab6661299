package org.hito.spreadsheet.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.VisibilityState;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.IgnoredPart;
import org.hito.spreadsheet.table.Sheet;
import org.hito.testing.Archives;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class XlsxParserTest {

    @TempDir
    Path folder;

    @Test
    void readsTheFirstVisibleSheetAndKeepsAllDigitsOfNumbers() throws IOException {
        Sheet sheet = read(workbook());

        assertThat(sheet.header()).containsExactly("Nombre", "NIT", "Tractora");
        assertThat(sheet.lines()).hasSize(2);
        assertThat(sheet.lines().get(0).cells()).containsExactly("Una", "8909049961", "true");
        assertThat(sheet.lines().get(1).number()).isEqualTo(4);
    }

    @Test
    void readsTheCachedValueOfAFormulaWithoutEvaluatingIt() throws IOException {
        byte[] file = patched(
                workbook(),
                "xl/worksheets/sheet2.xml",
                "<c r=\"A2\"",
                "<c r=\"D2\" t=\"str\"><f>WEBSERVICE(\"http://127.0.0.1\")</f><v>visto</v></c><c r=\"A2\"");

        assertThat(read(file).lines().get(0).cells()).contains("visto").noneMatch(it -> it.contains("WEBSERVICE"));
    }

    @Test
    void errorCellIsReadAsItsErrorText() throws IOException {
        byte[] file = patched(
                workbook(),
                "xl/worksheets/sheet2.xml",
                "<c r=\"A2\"",
                "<c r=\"D2\" t=\"e\"><f>NA()</f><v>#N/A</v></c><c r=\"A2\"");

        assertThat(read(file).lines().get(0).cells()).contains("#N/A");
    }

    @Test
    void aWorkbookWithoutFormatsIsRead() throws IOException {
        assertThat(read(without(workbook(), "xl/styles.xml")).lines().get(0).cells())
                .containsExactly("Una", "8909049961", "true");
    }

    @Test
    void unreadableWorkbookIsRejectedAsAWrongFileType() {
        assertThatThrownBy(() -> read(new byte[] {1, 2, 3}))
                .isInstanceOfSatisfying(
                        WrongFileType.class, it -> assertThat(it.messageKey()).isEqualTo("problem.sheet-content"));
    }

    @Test
    void rejectsAWorkbookWithAnExternalEntity() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret.txt"), "the secret");
        byte[] file = patched(
                workbook(),
                "xl/worksheets/sheet2.xml",
                "<worksheet",
                "<!DOCTYPE worksheet [<!ENTITY s SYSTEM \"" + secret.toUri() + "\">]><worksheet");
        byte[] used = patched(
                file, "xl/worksheets/sheet2.xml", "<c r=\"A2\"", "<c r=\"D2\" t=\"str\"><v>&s;</v></c><c r=\"A2\"");

        assertThatThrownBy(() -> read(used)).isInstanceOf(WrongFileType.class);
    }

    @Test
    void rejectsZipBombsAndFilesThatAreNotWorkbooks() throws IOException {
        byte[] bomb =
                patched(workbook(), "xl/worksheets/sheet2.xml", "<sheetData>", "<sheetData>" + " ".repeat(70 << 20));

        assertThat(bomb.length).isLessThan(1 << 20);
        assertTooLarge(bomb, "problem.file-unpacked", 64);
        assertThatThrownBy(() -> read("Nombre;Tipo".getBytes(StandardCharsets.UTF_8)))
                .isInstanceOf(WrongFileType.class);
        assertThatThrownBy(() -> new SheetReader().open("hoja.xls", new byte[] {1}))
                .isInstanceOf(WrongFileType.class);
    }

    @Test
    @Timeout(20)
    void rejectsOutOfRangeAddressesOversizedCellsAndTooManyCells() throws IOException {
        for (String address : List.of("<c r=\"ZZZZZZ2\" t=\"n\"><v>1</v></c>", "<c r=\"&#90;ZZZZZ2\"><v>1</v></c>")) {
            byte[] file = withCells(address);
            assertThatThrownBy(() -> read(file)).isInstanceOf(WrongFileType.class);
        }
        assertTooLarge(withCells("<c><v>" + "9".repeat(5_000) + "</v></c>"), "problem.sheet-cell-length", 100);
        assertTooLarge(
                withCells("<c t=\"str\"><v>" + "a".repeat(5_000_000) + "</v></c>"),
                "problem.sheet-cell-length",
                32_767);
        assertTooLarge(
                withCells("</row>" + "<row><c r=\"XFD2\"><v>1</v></c></row>".repeat(2_000) + "<row r=\"3\">"),
                "problem.sheet-cells",
                6_000_000);
    }

    private static byte[] withCells(String cells) throws IOException {
        byte[] file = patched(workbook(), "xl/worksheets/sheet2.xml", "<c r=\"A2\"", cells + "<c r=\"A2\"");
        assertThat(file.length).isLessThan(200_000);
        return file;
    }

    private static void assertTooLarge(byte[] file, String message, int limit) {
        assertThatThrownBy(() -> read(file)).isInstanceOfSatisfying(TooLarge.class, it -> {
            assertThat(it.messageKey()).isEqualTo(message);
            assertThat(it.args()[1]).hasToString(String.valueOf(limit));
        });
    }

    @Test
    void aNumberOutOfRangeIsAnErrorAndALongTextStaysWhole() throws IOException {
        String text = "a".repeat(30_000);
        byte[] file = withCells("<c r=\"D2\"><v>1E999999999</v></c><c t=\"str\"><v>" + text + "</v></c>");

        assertThat(read(file).lines().get(0).cells()).endsWith("#NUM!", text);
    }

    @Test
    void aFormulaWithoutASavedResultIsAnErrorAndIsNamed() throws IOException {
        Sheet sheet = read(withCells("<c r=\"D2\"><f>1+1</f><v/></c>"));

        assertThat(sheet.lines().get(0).cell(3)).isEqualTo("#N/A");
        assertThat(sheet.left()).contains(new IgnoredPart(IgnoredPart.Kind.UNCALCULATED, 2, "Una"));
    }

    @Test
    void zeroFormulaResultIsAnErrorIfTheWorkbookWasNeverCalculated() throws IOException {
        byte[] saved = withCells("<c r=\"D2\"><f>1+1</f><v>0</v></c><c><f>1+1</f><v>2</v></c><c><v>0</v></c>");
        Sheet never =
                read(patched(saved, "xl/workbook.xml", "</workbook>", "<calcPr fullCalcOnLoad=\"1\"/></workbook>"));

        assertThat(read(saved).lines().get(0).cells()).endsWith("0", "2", "0");
        assertThat(never.lines().get(0).cells()).endsWith("#N/A", "2", "0");
        assertThat(never.left()).contains(new IgnoredPart(IgnoredPart.Kind.UNCALCULATED, 2, "Una"));
    }

    @Test
    void theNamesOfPartsMayHaveAnyCase() throws IOException {
        Map<String, byte[]> parts = new LinkedHashMap<>();
        Archives.parts(workbook()).forEach((name, part) -> parts.put(name.toUpperCase(Locale.ROOT), part));

        assertThat(read(Archives.of(parts))).isEqualTo(read(workbook()));
    }

    @Test
    void aVeryLongRowKeepsItsCellsApart() throws IOException {
        List<String> texts = List.of("a".repeat(30_000), "b".repeat(30_000), "c".repeat(30_000), "d");
        String cells = "<c r=\"C2\"/>"
                + texts.stream().map("<c t=\"str\"><v>%s</v></c>"::formatted).collect(Collectors.joining());

        assertThat(read(withCells(cells)).lines().get(0).cells()).containsSequence(texts);
    }

    private static Sheet read(byte[] content) {
        return new SheetReader().open("hoja.XLSX", content).sheet(row -> 0, null, null);
    }

    private static byte[] workbook() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(out, "Test", "1.0")) {
            Worksheet hidden = workbook.newWorksheet("Oculta");
            hidden.setVisibilityState(VisibilityState.HIDDEN);
            hidden.value(0, 0, "No");
            Worksheet sheet = workbook.newWorksheet("Actores");
            sheet.value(0, 0, "Nombre");
            sheet.value(0, 1, "NIT");
            sheet.value(0, 2, "Tractora");
            sheet.value(1, 0, "Una");
            sheet.value(1, 1, 8_909_049_961L);
            sheet.value(1, 2, true);
            sheet.value(3, 0, "Dos");
        }
        return out.toByteArray();
    }

    private static byte[] without(byte[] file, String part) {
        Map<String, byte[]> parts = Archives.parts(file);
        parts.remove(part);
        return Archives.of(parts);
    }

    private static byte[] patched(byte[] file, String part, String before, String after) {
        Map<String, byte[]> parts = Archives.parts(file);
        String text = new String(Objects.requireNonNull(parts.get(part)), StandardCharsets.UTF_8);
        assertThat(text).contains(before);
        parts.put(part, text.replace(before, after).getBytes(StandardCharsets.UTF_8));
        return Archives.of(parts);
    }
}
