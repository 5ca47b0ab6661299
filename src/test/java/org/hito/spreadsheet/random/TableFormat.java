package org.hito.spreadsheet.random;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The file formats in which a generated table is saved. */
enum TableFormat {
    CSV_COMMA("csv"),
    CSV_SEMICOLON("csv"),
    CSV_TAB("csv"),
    XLSX_1900("xlsx"),
    XLSX_1904("xlsx"),
    XLSX_STRICT("xlsx"),
    XLS("xls"),
    ODS("ods"),
    HTML("xls");

    private final String extension;

    TableFormat(String extension) {
        this.extension = extension;
    }

    String extension() {
        return extension;
    }

    byte[] write(List<List<WrittenCell>> rows, Dice dice) throws IOException {
        return switch (this) {
            case CSV_COMMA -> csv(rows, ",", dice);
            case CSV_SEMICOLON -> csv(rows, ";", dice);
            case CSV_TAB -> csv(rows, "\t", dice);
            case XLSX_1900, XLSX_1904, XLSX_STRICT -> MarkupWriter.xlsx(rows, this);
            case XLS -> XlsWriter.write(rows);
            case ODS -> MarkupWriter.ods(rows);
            case HTML -> MarkupWriter.html(rows);
        };
    }

    private static byte[] csv(List<List<WrittenCell>> rows, String separator, Dice dice) {
        boolean quoteAll = dice.oneIn(4);
        int width = dice.oneIn(2) ? rows.stream().mapToInt(List::size).max().orElseThrow() : 0;
        String text = rows.stream()
                .map(row -> row.stream()
                        .map(WrittenCell::shown)
                        .map(it -> quoteAll || Stream.of(separator, "\"", "\n").anyMatch(it::contains)
                                ? '"' + it.replace("\"", "\"\"") + '"'
                                : it)
                        .collect(Collectors.joining(separator, "", separator.repeat(Math.max(0, width - row.size())))))
                .collect(Collectors.joining(dice.pick("\n", "\r\n")));
        return dice.pick(
                text.getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text).getBytes(StandardCharsets.UTF_8),
                ("\ufeff" + text).getBytes(StandardCharsets.UTF_16LE),
                text.replace('\u202f', '\u00a0').getBytes(Charset.forName("windows-1252")));
    }
}
