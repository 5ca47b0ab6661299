package org.hito.results.importing;

import static org.hito.results.importing.MeasurementField.DAY;
import static org.hito.results.importing.MeasurementField.FIRM;
import static org.hito.results.importing.MeasurementField.INDICATOR;
import static org.hito.results.importing.MeasurementField.VALUE;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.spreadsheet.mapping.ColumnChoice;
import org.hito.spreadsheet.mapping.ImportWarning;
import org.hito.spreadsheet.mapping.MappedSheet;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.ProblemGroup;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.mapping.Remark;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;

/**
 * The preview of a measurement import: each value in the uploaded file, with the effect that importing it would have.
 *
 * @param remarks warnings about the values; the mapping has those about sheets and columns
 */
public record MeasurementPreview(Mapping mapping, List<CheckedValue> values, List<Remark> remarks) {

    public List<CheckedValue> ready() {
        return values.stream().filter(CheckedValue::ready).toList();
    }

    public List<SheetValue> all() {
        return values.stream().map(CheckedValue::read).toList();
    }

    public List<SheetValue> notSuperseded() {
        return values.stream()
                .filter(it -> !it.superseded())
                .map(CheckedValue::read)
                .toList();
    }

    public List<SheetValue> invalid() {
        return values.stream()
                .filter(CheckedValue::invalid)
                .map(CheckedValue::read)
                .toList();
    }

    /** Every warning for the API, which has no step that shows the columns. */
    public List<ImportWarning> warnings(MessageSource texts) {
        Stream<Remark> problems = mapping.problems().stream().map(it -> Remark.of("COLUMNS_UNCLEAR", it));
        // the API asks for the value column with its own parameter
        Stream<Remark> aboutMapping = mapping.remarks().stream()
                .filter(it -> !ColumnChoice.key(VALUE.name()).equals(it.question()));
        return Stream.of(problems, valueColumn(), aboutMapping, remarks.stream())
                .flatMap(it -> it)
                .map(it -> it.in(texts))
                .toList();
    }

    private Stream<Remark> valueColumn() {
        MappedSheet sheet = mapping.sheet();
        List<Integer> columns = ValueCells.valueColumns(sheet);
        if (ValueCells.isValueColumnOpen(sheet)) {
            List<String> letters = (columns.isEmpty() ? sheet.unusedColumns() : columns)
                    .stream().map(Sheet::letter).toList();
            return Stream.of(new Remark(
                    Question.OPEN,
                    Message.of("form.error.type.value-column"),
                    null,
                    letters,
                    List.of(),
                    MeasurementSchema.VALUE_COLUMN_ANSWER,
                    letters));
        }
        String heading = sheet.heading(VALUE.name());
        boolean obvious = heading.isEmpty()
                || sheet.unusedColumns().isEmpty() && sheet.target().headings().find(heading) != null;
        return obvious
                ? Stream.empty()
                : Stream.of(
                        Remark.of("VALUE_COLUMN", Message.of("measurement.import.value-column", sheet.names(columns)))
                                .inColumns(columns));
    }

    /** Errors that differ only in the cell form one group, under the message of the first. */
    public List<ProblemGroup> problems(MessageSource texts, Locale locale) {
        Map<FieldError, String> messages = new HashMap<>();
        return ProblemGroup.of(values.stream()
                .flatMap(value -> value.errors().stream().map(error -> {
                    Map<String, Object> general = new HashMap<>(error.args());
                    general.remove("actual");
                    MeasurementField field =
                            MeasurementField.valueOf(error.field().toUpperCase(Locale.ROOT));
                    return new ProblemGroup.Occurrence(
                            value.read().row(),
                            Message.of(field).in(texts),
                            messages.computeIfAbsent(
                                    new FieldError(error.field(), error.code(), general),
                                    it -> error.message(texts, locale)),
                            example(value.read().cell(), field));
                })));
    }

    private static String example(ValueCell cell, MeasurementField field) {
        return switch (field) {
            case INDICATOR -> cell.series();
            case DAY -> cell.period().text();
            case VALUE -> cell.amount().text();
            case FIRM -> cell.firm().isEmpty() ? cell.taxId() : cell.firm();
            default -> "";
        };
    }
}
