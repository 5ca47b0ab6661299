package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.form.FieldType;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.RowIds;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One editable place in a form's answers: a field, a field of one row, or a list. It reads and writes the answers that it was
 * found in.
 *
 * @param path stays the same when rows move, such as {@code .actors[3fa85f645717].name}
 * @param row the number of its row from 1, or 0 outside a list
 * @param holder its row, or else all the answers
 * @param keys lead from the holder through groups to the value
 */
record Cell(String path, FormField field, int row, ObjectNode holder, List<String> keys) {

    /** The key of the form's top-level field that contains the cell with this path. */
    static String topLevelKey(String path) {
        return path.split("[.\\[]", -1)[1];
    }

    /** The lists of a form. */
    static List<Cell> lists(FormSchema schema, ObjectNode answers) {
        return level(schema.fields(), "", 0, answers, List.of())
                .filter(Cell::isList)
                .toList();
    }

    /** All cells other than lists, by path and in the form's order. */
    static Map<String, Cell> values(FormSchema schema, ObjectNode answers) {
        Map<String, Cell> cells = new LinkedHashMap<>();
        level(schema.fields(), "", 0, answers, List.of())
                .flatMap(it -> it.isList() ? it.cellsOfRows() : Stream.of(it))
                .forEach(it -> cells.put(it.path, it));
        return cells;
    }

    private static Stream<Cell> level(
            List<FormField> fields, String prefix, int row, ObjectNode holder, List<String> groups) {
        return FormField.flatten(fields).stream().filter(it -> !it.readonly()).flatMap(field -> {
            String path = prefix + "." + field.key();
            List<String> keys =
                    Stream.concat(groups.stream(), Stream.of(field.key())).toList();
            return field.type() == FieldType.GROUP
                    ? level(field.children(), path, row, holder, keys)
                    : Stream.of(new Cell(path, field, row, holder, keys));
        });
    }

    private boolean isList() {
        return field.type() == FieldType.LIST;
    }

    /** The rows of a list. */
    List<ObjectNode> rows() {
        List<ObjectNode> rows = new ArrayList<>();
        if (stored() instanceof ArrayNode array) {
            array.forEach(it -> rows.add(it instanceof ObjectNode row ? row : array.objectNode()));
        }
        return rows;
    }

    void setRows(List<ObjectNode> rows) {
        set(holder.arrayNode().addAll(rows));
    }

    Stream<Cell> cellsOfRows() {
        List<Cell> cells = new ArrayList<>();
        int number = 0;
        for (ObjectNode it : rows()) {
            number++;
            // The rows of a list of fixed length never move.
            cells.addAll(cells(it, field.hasOwnRows() ? RowIds.of(it) : String.valueOf(number), number));
        }
        return cells.stream();
    }

    /** The cells that a row would have in this list under this id. */
    List<Cell> cells(ObjectNode row, String id) {
        return cells(row, id, 0);
    }

    private List<Cell> cells(ObjectNode row, String id, int number) {
        return level(field.children(), path + "[" + id + "]", number, row, List.of())
                .toList();
    }

    /** The value that a page shows: the answer, or else the default. */
    JsonNode value() {
        JsonNode stored = stored();
        return stored.isMissingNode() ? field.preselected().orElse(holder.nullNode()) : stored;
    }

    /** The answer, or a missing node. */
    JsonNode stored() {
        JsonNode node = holder;
        for (String key : keys) {
            node = node.path(key);
        }
        return node;
    }

    void set(JsonNode value) {
        ObjectNode level = holder;
        for (String group : keys.subList(0, keys.size() - 1)) {
            level = level.get(group) instanceof ObjectNode inside ? inside : level.putObject(group);
        }
        level.set(field.key(), value.deepCopy());
    }

    boolean isEmpty() {
        return FormVersion.isEmpty(value());
    }

    boolean hasText() {
        return (field.type() == FieldType.TEXTAREA || field.type() == FieldType.TEXTFIELD) && !isEmpty();
    }

    boolean hasSameValueAs(Cell other) {
        return FormVersion.isSame(value(), other.value());
    }

    boolean isUnchangedSince(FormVersion base) {
        return base.had(path, value());
    }

    /** The name under which a version holds one of several choices or files. */
    String pathOf(JsonNode item) {
        return path + "#" + item.asString("");
    }
}
