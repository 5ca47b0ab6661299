package org.hito.onboarding.workbook;

import java.util.List;
import java.util.function.Supplier;
import org.hito.form.FormField;
import org.hito.spreadsheet.mapping.ChoiceWords;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.hito.spreadsheet.value.NumberColumn;

/**
 * A cell of an imported workbook, paired with the form field that it fills.
 *
 * @param heading what the file calls the field
 * @param numbers supplies the reader of its column, as {@code dates} and {@code choices} do
 */
record FieldCell(
        FormField field,
        Sheet.Line line,
        int column,
        String heading,
        Supplier<NumberColumn> numbers,
        Supplier<DateColumn> dates,
        Supplier<ChoiceWords> choices) {

    /** The cells of a row in a sheet with one column for each field. */
    static List<FieldCell> of(SheetPart part, MappedSheet sheet, Sheet.Line line) {
        return part.fields().stream()
                .filter(it -> sheet.has(it.key()))
                .map(it -> new FieldCell(
                        it,
                        line,
                        sheet.columns(it.key()).get(0),
                        sheet.heading(it.key()),
                        () -> sheet.numbers(it.key()),
                        () -> sheet.dates(it.key()),
                        () -> sheet.choices(it.key())))
                .toList();
    }

    /** The register lists several chain links for a firm, although an initiative takes one. */
    static boolean listsSeveral(FormField field) {
        return field.type().isMultipleChoice() || field.key().equals("chainLink");
    }

    Cell cell() {
        return line.typed(column);
    }

    String text() {
        return line.cell(column);
    }

    String multiline() {
        return line.multiline(column);
    }
}
