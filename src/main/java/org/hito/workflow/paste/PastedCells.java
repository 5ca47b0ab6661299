package org.hito.workflow.paste;

import java.text.DecimalFormatSymbols;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.hito.form.FormField;
import org.hito.form.typed.DateOrder;
import org.hito.form.typed.DecimalSign;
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
     * @param notTaken the fields whose text, or a part of it, is none of their values
     * @param assumed those whose value says more or less than the text, as a day does for a month
     */
    public record Read(ObjectNode values, Set<FormField> notTaken, Set<FormField> assumed) {}

    private final MessageSource texts;

    PastedCells(MessageSource texts) {
        this.texts = texts;
    }

    /**
     * Reads one row apart from all others, so that a slip in one cannot change how another is read. The day comes first.
     *
     * @param list the list or group that the fields belong to
     * @param language decides whether 1.250 has decimals, where a field allows them
     */
    public Read read(FormField list, Map<FormField, String> cells, Locale language) {
        Map<FormField, Integer> columns = new LinkedHashMap<>();
        Answers notation = Answers.NONE.with(Answers.DATE_ORDER, DateOrder.DMY);
        char decimal = DecimalFormatSymbols.getInstance(language).getDecimalSeparator();
        for (Map.Entry<FormField, String> cell : cells.entrySet()) {
            FormField field = cell.getKey();
            if (!field.money()
                    && field.validation().decimalDigits() > 0
                    && cell.getValue().matches("\\D*\\d{1,3}[" + decimal + "]\\d{3}\\D*")) {
                notation = notation.with(
                        Answers.DECIMAL + "." + Sheet.letter(columns.size()),
                        decimal == ',' ? DecimalSign.COMMA : DecimalSign.POINT);
            }
            columns.put(field, columns.size());
        }
        Sheet.Line line = new Sheet.Line(1, List.copyOf(cells.values()));
        List<String> labels = cells.keySet().stream().map(FormField::label).toList();
        Sheet sheet = new Sheet("", labels, List.of(), List.of(line), List.of(), List.of());
        PasteReport report = new PasteReport(texts);
        Read read = new Read(
                new PastedValues(list, sheet, columns, new Choices(texts), notation, report).read(line),
                new HashSet<>(),
                new HashSet<>());
        for (FormField field : cells.keySet()) {
            if (read.values().has(field.key()) && !isValid(field, read.values().path(field.key()))) {
                read.values().remove(field.key());
                read.notTaken().add(field);
            } else if (report.mentions(line, field)) {
                boolean taken = !field.type().isChoice() && read.values().has(field.key());
                (taken ? read.assumed() : read.notTaken()).add(field);
            }
        }
        return read;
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
