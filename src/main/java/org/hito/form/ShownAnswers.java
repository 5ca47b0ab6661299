package org.hito.form;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reduces answers to what a page sends back if its user changes nothing. */
public final class ShownAnswers {

    private ShownAnswers() {}

    /** Returns a copy without hidden fields and empty rows, in which a list of fixed length has all its rows. */
    public static ObjectNode of(FormSchema schema, ObjectNode answers, ObjectNode initial) {
        ObjectNode shown = answers.deepCopy();
        adjustRows(schema.fields(), shown);
        FieldVisibility.dropHidden(schema.fields(), shown, initial);
        return shown;
    }

    private static void adjustRows(List<FormField> fields, ObjectNode level) {
        for (FormField field : FormField.flatten(fields)) {
            JsonNode value = level.path(field.key());
            if (field.type() == FieldType.GROUP && value instanceof ObjectNode group) {
                adjustRows(field.children(), group);
            } else if (field.type() == FieldType.LIST && !field.readonly()) {
                adjustRows(field, value, level);
            }
        }
    }

    private static void adjustRows(FormField list, JsonNode value, ObjectNode level) {
        RowRule rule = list.rowRule();
        RowPositions.dropHidden(list, value);
        if (rule.addRemove() && value instanceof ArrayNode rows) {
            rows.removeIf(it -> !(it instanceof ObjectNode row) || EmptyRow.is(list.children(), row));
        } else if (!rule.addRemove() && !value.isArray() && rule.defaultRows() > 0) {
            ArrayNode rows = level.putArray(list.key());
            while (rows.size() < rule.defaultRows()) {
                rows.addObject();
            }
        }
    }
}
