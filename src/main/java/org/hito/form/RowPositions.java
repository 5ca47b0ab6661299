package org.hito.form;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Numbers that say where their row is in its list, such as the rank of a priority. A page does not ask for them while they merely
 * count the rows, so its user only orders the list.
 */
public final class RowPositions {

    private RowPositions() {}

    /** Returns a copy of the submitted answers, which may have any shape, with the positions that they leave out. */
    public static ObjectNode numbered(FormSchema schema, ObjectNode sent) {
        ObjectNode copy = sent.deepCopy();
        for (FormField list : schema.lists()) {
            List<ObjectNode> rows = RowIds.rows(list.valueIn(copy));
            field(list)
                    .filter(it -> countRows(list, list.valueIn(copy)))
                    .ifPresent(it -> IntStream.range(0, rows.size())
                            .forEach(i -> rows.get(i).put(it.key(), i + 1)));
        }
        return copy;
    }

    /** Removes the positions that a page does not show. */
    public static void dropHidden(FormField list, JsonNode rows) {
        field(list)
                .filter(it -> countRows(list, rows))
                .ifPresent(it -> RowIds.rows(rows).forEach(row -> row.remove(it.key())));
    }

    /** Whether each row has no position, or its own number. */
    static boolean countRows(FormField list, JsonNode rows) {
        return field(list).stream()
                .allMatch(it -> IntStream.range(0, rows.size())
                        .allMatch(i -> !rows.path(i).hasNonNull(it.key())
                                || rows.path(i).path(it.key()).asString("").equals(String.valueOf(i + 1))));
    }

    private static Optional<FormField> field(FormField list) {
        return FormField.flatten(list.children()).stream()
                .filter(FormField::isPosition)
                .findFirst();
    }
}
