package org.hito.spreadsheet.file;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.hito.platform.file.WrongFileType;
import org.hito.platform.web.Csv;
import org.hito.spreadsheet.table.Grid;
import org.hito.spreadsheet.table.Sheet;

/** Text with separated values as spreadsheets of this country and others write it: with semicolons, commas or tabs. */
final class CsvSheet {

    private CsvSheet() {}

    static Grid read(String name, byte[] content) {
        String text = CsvText.of(content);
        if (text.indexOf('\0') >= 0) {
            throw new WrongFileType(SheetReader.BROKEN, name);
        }
        CSVFormat format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator(text))
                .setIgnoreEmptyLines(false)
                .setLenientEof(true)
                .setTrailingData(true)
                .get();
        try (CSVParser parser = CSVParser.parse(new StringReader(text), format)) {
            return SheetReader.sheet(
                    parser.stream()
                            .map(it -> new Sheet.Line(
                                    (int) it.getRecordNumber(),
                                    Stream.of(it.values()).map(Csv::value).toList())),
                    name);
        } catch (IOException | UncheckedIOException broken) {
            throw new WrongFileType(SheetReader.BROKEN, name);
        }
    }

    /** Of the three the one that stands most often in the first line, outside quotes. */
    static char separator(String text) {
        int semicolons = 0;
        int commas = 0;
        int tabs = 0;
        boolean quoted = false;
        for (int i = 0;
                i < text.length() && (quoted || text.charAt(i) != '\n' || semicolons + commas + tabs == 0);
                i++) {
            switch (text.charAt(i)) {
                case '"' -> quoted = !quoted;
                case ';' -> semicolons += quoted ? 0 : 1;
                case ',' -> commas += quoted ? 0 : 1;
                case '\t' -> tabs += quoted ? 0 : 1;
                default -> {}
            }
        }
        return tabs > Math.max(semicolons, commas) ? '\t' : commas > semicolons ? ',' : ';';
    }
}
