package org.hito.spreadsheet.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.hito.platform.problem.TooLarge;
import org.hito.spreadsheet.table.Sheet;
import org.hito.testing.Archives;
import org.hito.testing.AtDepth;
import org.hito.testing.ChildJvm;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;

/**
 * Tests that the largest permitted spreadsheets are parsed or rejected without running out of memory. It allows 128 MB,
 * the part of a 256 MB heap that the application leaves free.
 */
@AtDepth(Depth.THOROUGH)
class SmallHeapTest {

    private static final List<String> HALF_OF_HEAP =
            List.of("-Xmx128m", "-XX:+ExitOnOutOfMemoryError", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    private static final int AT_ONCE = 2;

    @TempDir
    Path folder;

    @Test
    void twoLargeFilesAtOnceAreReadOrRejected() throws Exception {
        String organisation = "Panela D’Antioquia;900123456" + ";abc".repeat(83) + "\n";
        write("organisations.csv", text(organisation.repeat(49_000)));
        write("windows.csv", organisation.replace('’', 'ñ').repeat(49_000).getBytes(StandardCharsets.ISO_8859_1));
        write("cells.csv", text(("ab;".repeat(94) + "\n").repeat(50_000)));
        write("rows.csv", text("x\n".repeat(10_000_000)));
        write("page.xls", text("<table>" + ("<tr><td>’" + "<td>abcdefgh".repeat(20)).repeat(48_000)));
        write("comment.xls", text("<table><!--" + "x".repeat(19 << 20) + "-->"));
        write(
                "texts.xlsx",
                workbook("sharedStrings", "</sst>", ("<si><t>’" + "x".repeat(999) + "</t></si>").repeat(23_000)));
        write(
                "attribute.xlsx",
                workbook("worksheets/sheet1", "</sheetData>", "<row a='" + "x".repeat(40 << 20) + "'/>"));

        try (ChildJvm child = ChildJvm.start(HALF_OF_HEAP, SmallHeapTest.class, folder.toString())) {
            assertThat(child.awaitEnd().lines().filter(it -> it.contains(" -> ") || it.contains("OutOfMemory")))
                    .containsOnly(
                            "organisations.csv -> problem.sheet-characters",
                            "windows.csv -> 49000 rows",
                            "cells.csv -> 50000 rows",
                            "rows.csv -> problem.sheet-cells",
                            "page.xls -> 48000 rows",
                            "comment.xls -> problem.sheet-cell-length",
                            "texts.xlsx -> problem.sheet-characters",
                            "attribute.xlsx -> problem.sheet-cell-length");
        }
    }

    public static void main(String[] arguments) throws Exception {
        SheetReader reader = new SheetReader();
        ExecutorService requests = Executors.newFixedThreadPool(AT_ONCE);
        try (Stream<Path> files = Files.list(Path.of(arguments[0]))) {
            files.forEach(file -> requests.execute(() -> read(reader, file)));
        }
        requests.shutdown();
    }

    /** Like a request that opens a stored upload. */
    private static void read(SheetReader reader, Path file) {
        String name = file.getFileName().toString();
        try (ParsingMemory.Lease lease = reader.memory().lease()) {
            byte[] content = Files.readAllBytes(file);
            lease.reserve(content.length);
            Sheet sheet = reader.open(name, content).sheet(row -> 0, null, 0);
            System.out.println(name + " -> " + sheet.lines().size() + " rows");
        } catch (TooLarge limit) {
            System.out.println(name + " -> " + limit.messageKey());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] workbook(String part, String end, String content) throws IOException {
        Map<String, byte[]> parts =
                Archives.parts(new ClassPathResource("spreadsheets/half-converted-dates.xlsx").getContentAsByteArray());
        parts.computeIfPresent(
                "xl/" + part + ".xml",
                (name, xml) -> text(new String(xml, StandardCharsets.UTF_8).replace(end, content + end)));
        return Archives.of(parts);
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private void write(String name, byte[] content) throws IOException {
        Files.write(folder.resolve(name), content);
    }
}
