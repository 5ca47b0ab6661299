package org.hito.workflow.paste;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.form.FormField;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.table.Cell;
import org.hito.spreadsheet.table.Sheet;
import org.hito.spreadsheet.value.DateColumn;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads texts whose fields are already known, as the cells of a paste are read. */
@Component
public class PastedCells {

    /**
     * @param values by field key. They include a currency that an amount names
     * @param notTaken the texts, or their parts, that are no value of their field
     */
    public record Read(ObjectNode values, Map<FormField, String> notTaken) {}

    private final MessageSource texts;

    PastedCells(MessageSource texts) {
        this.texts = texts;
    }

    /**
     * A column's cells together decide how its dates and numbers are written.
     *
     * @param list the list or group that the fields belong to
     */
    public List<Read> read(FormField list, List<Map<FormField, String>> rows) {
        List<FormField> fields =
                rows.stream().flatMap(it -> it.keySet().stream()).distinct().toList();
        Map<FormField, Integer> columns = new LinkedHashMap<>();
        fields.forEach(it -> columns.put(it, columns.size()));
        List<Sheet.Line> lines = new ArrayList<>();
        rows.forEach(row -> lines.add(new Sheet.Line(
                lines.size() + 1,
                fields.stream().map(it -> row.getOrDefault(it, "")).toList())));
        Sheet sheet =
                new Sheet("", fields.stream().map(FormField::label).toList(), List.of(), lines, List.of(), List.of());
        PasteReport report = new PasteReport(texts);
        Choices choices = new Choices(texts);
        PastedValues values = new PastedValues(list, sheet, columns, choices, Answers.NONE, report);
        return lines.stream()
                .map(line -> checked(values.read(line), rows.get(line.number() - 1), report.notTaken(line)))
                .toList();
    }

    private static Read checked(ObjectNode values, Map<FormField, String> cells, Set<String> reported) {
        Map<FormField, String> notTaken = new LinkedHashMap<>();
        cells.forEach((field, text) -> {
            JsonNode value = values.path(field.key());
            boolean valid = value.isMissingNode() || isValid(field, value);
            if (!valid) {
                values.remove(field.key());
            }
            if (!valid || reported.contains(field.label())) {
                notTaken.put(field, text);
            }
        });
        return new Read(values, notTaken);
    }

    private static boolean isValid(FormField field, JsonNode value) {
        return switch (field.type()) {
            case NUMBER -> value.isNumber();
            case DATE ->
                DateColumn.isDate(Cell.of(value.asString())) && value.asString().matches("\\d{4}-\\d\\d-\\d\\d");
            case CHECKBOX -> value.isBoolean();
            case CHECKLIST, TAGLIST -> !value.isEmpty();
            default -> !field.isUnknownChoice(value);
        };
    }

    /** Whether a paste would take these for one row: they have one name, which is enough or which nothing contradicts. */
    public static boolean isSameRow(FormField list, ObjectNode row, ObjectNode pasted) {
        ListRows rows = new ListRows(list, row.arrayNode());
        return !rows.nameOf(pasted).isEmpty()
                && rows.nameOf(pasted).equals(rows.nameOf(row))
                && (rows.identifiesByName() || rows.conflicts(row, pasted).isEmpty());
    }
}
