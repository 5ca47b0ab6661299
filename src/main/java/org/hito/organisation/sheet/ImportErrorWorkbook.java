package org.hito.organisation.sheet;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.Worksheet;
import org.hito.form.FieldError;
import org.hito.platform.download.Workbooks;
import org.hito.platform.download.XlsxText;
import org.hito.platform.problem.StateConflict;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/**
 * Writes a file's invalid lines to a workbook with the original columns, the wrong cells coloured and instructions after
 * each line. The corrected workbook can be uploaded again; the instructions are then ignored.
 */
@Component
public class ImportErrorWorkbook {

    private static final String WRONG = "FFD966";
    private static final int CELL = 24;
    private static final int TOLD = 90;

    private final MessageSource texts;
    private final OrganisationImporter importer;
    private final OrganisationImportLoader imports;

    ImportErrorWorkbook(MessageSource texts, OrganisationImporter importer, OrganisationImportLoader imports) {
        this.texts = texts;
        this.importer = importer;
        this.imports = imports;
    }

    public byte[] of(OrganisationImport read, Locale locale) {
        if (read.file() == null) {
            throw StateConflict.harmless("problem.actor-import-file-gone");
        }
        Sheet sheet = importer.sheet(read.file());
        Map<Integer, ImportLine> wrong =
                imports.linesToFix(read).stream().collect(Collectors.toMap(ImportLine::number, Function.identity()));
        return Workbooks.bytes(workbook -> {
            Worksheet page = workbook.newWorksheet(text("actor.import.problems", locale));
            int errorColumn = Math.max(sheet.header().size(), 1);
            row(page, 0, sheet.header());
            page.inlineString(0, errorColumn, text("actor.import.what", locale));
            page.range(0, 0, 0, errorColumn).style().bold().set();
            page.freezePane(0, 1);
            for (int i = 0; i < errorColumn; i++) {
                page.width(i, CELL);
            }
            page.width(errorColumn, TOLD);
            int row = 0;
            for (Sheet.Line line : sheet.lines()) {
                ImportLine found = wrong.get(line.number());
                if (found != null) {
                    row++;
                    row(
                            page,
                            row,
                            IntStream.range(0, errorColumn)
                                    .mapToObj(line::multiline)
                                    .toList());
                    mark(page, row, read, found.errors());
                    page.inlineString(row, errorColumn, instructions(read, found.errors(), locale));
                }
            }
        });
    }

    /** Everything is text, so that nothing is a formula and no number loses a digit. */
    private static void row(Worksheet page, int row, List<String> cells) {
        for (int i = 0; i < cells.size(); i++) {
            if (!cells.get(i).isBlank()) {
                page.inlineString(row, i, XlsxText.escape(cells.get(i).strip()));
            }
        }
    }

    private static void mark(Worksheet page, int row, OrganisationImport read, List<FieldError> errors) {
        for (int i = 0; i < read.columns().size(); i++) {
            Column column = read.columns().get(i).column();
            if (column != null
                    && errors.stream()
                            .anyMatch(it ->
                                    OrganisationImport.withoutIndex(it.field()).equals(column.field()))) {
                page.style(row, i).fillColor(WRONG).set();
            }
        }
    }

    private String instructions(OrganisationImport read, List<FieldError> errors, Locale locale) {
        return errors.stream()
                .map(it -> read.label(it.field()).in(texts) + ": " + it.message(texts, locale))
                .collect(Collectors.joining(" "));
    }

    private String text(String code, Locale locale) {
        return String.valueOf(texts.getMessage(code, null, locale));
    }
}
