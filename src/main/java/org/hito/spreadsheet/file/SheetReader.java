package org.hito.spreadsheet.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.hito.platform.BadInput;
import org.hito.platform.TooLarge;
import org.hito.platform.file.WrongFileType;
import org.hito.spreadsheet.table.Grid;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.table.Workbook;
import org.springframework.stereotype.Component;

/** Reads a file by what it is; the name only says what it should be. */
@Component
public class SheetReader {

    static final String BROKEN = "problem.sheet-content";

    /** The headings are in the first line that is not empty. */
    public Sheet read(String name, byte[] content) {
        return read(name, content, row -> 0);
    }

    /** The visible sheet with the most known headings. */
    public Sheet read(String name, byte[] content, ToIntFunction<List<String>> known) {
        return open(name, content).sheet(known, null, null);
    }

    public Workbook open(String name, byte[] content) {
        if (content.length == 0) {
            throw new BadInput("problem.file-empty");
        }
        return new Workbook((content[0] == 'P' && name.endsWith(".xlsx") ? XlsxSheet.all(name, content) : List.of(CsvSheet.read(name, content)))
                .stream().filter(it -> !it.rows().isEmpty()).toList());
    }

    public Workbook paste(String text) {
        return open("", text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    static Grid sheet(Stream<Sheet.Line> lines, String name) {
        return new Grid(name, false, lines.filter(it -> !it.blank()).toList(), List.of(), List.of());
    }
}
