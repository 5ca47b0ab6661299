package org.hito.organisation.sheet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.hito.form.FieldError;
import org.hito.platform.StateMoved;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * The lines of a file that are wrong, as a workbook: with the columns of the file, the wrong cells coloured and, behind them, how to
 * mend each. Mended it is brought again, and what stands behind the lines is not read.
 */
@Component
public class FileToMend {

    private static final String WRONG = "FFD966";
    private static final int CELL = 24;
    private static final int TOLD = 90;

    private final ReadActorFile reading;
    private final BroughtFiles files;
    private final ImportTable table;
    private final MessageSource texts;

    FileToMend(ReadActorFile reading, BroughtFiles files, ImportTable table, MessageSource texts) {
        this.reading = reading;
        this.files = files;
        this.table = table;
        this.texts = texts;
    }

    public byte[] of(ActorImport read, Locale locale) throws IOException {
        if (read.file() == null) {
            throw StateMoved.slip("problem.actor-import-file-gone");
        }
        BroughtFiles.Brought file = files.get(read.file());
        Sheet sheet = reading.sheet(file.fileName(), file.content());
        Map<Integer, ImportLine> wrong = table.lines(read.id(), ImportTable.Which.TO_MEND, 0, Sheet.MAX_LINES).stream()
                .collect(Collectors.toMap(ImportLine::number, Function.identity()));
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(content, "Hito", "1.0")) {
            Worksheet page = workbook.newWorksheet(text("actor.import.problems", locale));
            int told = Math.max(sheet.header().size(), 1);
            row(page, 0, sheet.header());
            page.inlineString(0, told, text("actor.import.what", locale));
            page.range(0, 0, 0, told).style().bold().set();
            page.freezePane(0, 1);
            for (int i = 0; i < told; i++) {
                page.width(i, CELL);
            }
            page.width(told, TOLD);
            int row = 0;
            for (Sheet.Line line : sheet.lines()) {
                ImportLine found = wrong.get(line.number());
                if (found != null) {
                    row++;
                    row(page, row, line.cells());
                    mark(page, row, read, found.errors());
                    page.inlineString(row, told, told(read, found.errors(), locale));
                }
            }
        }
        return content.toByteArray();
    }

    /** Everything is text, so that nothing is a formula and no number loses a digit. */
    private static void row(Worksheet page, int row, List<String> cells) {
        for (int i = 0; i < cells.size(); i++) {
            if (!cells.get(i).isBlank()) {
                page.inlineString(row, i, cells.get(i).strip());
            }
        }
    }

    private static void mark(Worksheet page, int row, ActorImport read, List<FieldError> errors) {
        for (int i = 0; i < read.columns().size(); i++) {
            Column column = read.columns().get(i).column();
            if (column != null
                    && errors.stream()
                            .anyMatch(it -> ActorImport.whole(it.field()).equals(column.field()))) {
                page.style(row, i).fillColor(WRONG).set();
            }
        }
    }

    private String told(ActorImport read, List<FieldError> errors, Locale locale) {
        return errors.stream()
                .map(it -> read.heading(it.field())
                                .orElseGet(() -> text("actor.import.field." + ActorImport.whole(it.field()), locale))
                        + ": " + it.message(texts, locale))
                .collect(Collectors.joining(" "));
    }

    private String text(String code, Locale locale) {
        return String.valueOf(texts.getMessage(code, null, locale));
    }
}
