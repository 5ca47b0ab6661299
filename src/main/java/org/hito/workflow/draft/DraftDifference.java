package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import org.hito.form.FormField;
import org.hito.form.FormSchema;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One thing that a merge does to a draft, for a preview.
 *
 * @param field the list, if the difference is about whole rows
 * @param row the name or number of its row; empty outside a list
 * @param before of a conflict, the value that is kept beside the field. Rows come in an array
 * @param author of a conflict's kept value, if known
 * @param file the name of the uploaded file that the kept value came from, if any
 */
public record DraftDifference(
        Kind kind,
        FormField field,
        String row,
        JsonNode before,
        JsonNode after,
        @Nullable UUID author,
        @Nullable String file) {

    public enum Kind {
        CHANGED,
        ROW_ADDED,
        ROW_REMOVED,
        ROWS_MOVED,
        /** Both sides changed a value. */
        CONFLICT,
        /** The sender removed a row that somebody else had changed, so it stays. */
        ROW_KEPT;

        public boolean isConflict() {
            return this == CONFLICT || this == ROW_KEPT;
        }
    }

    private static final int LONGEST_NAME = 60;

    /** @param base the answers that the sender started from */
    public static List<DraftDifference> of(Draft base, Draft sent, Draft stored, Draft merged) {
        FormSchema schema = merged.schema();
        ObjectNode before = stored.shown();
        ObjectNode after = merged.shown();
        Map<String, Cell> old = Cell.values(schema, before);
        Map<String, Cell> cells = Cell.values(schema, after);
        Map<String, String> rowNames = new HashMap<>();
        List<DraftDifference> ofRows = new ArrayList<>();
        List<List<Cell>> lists = Stream.of(base.shown(), sent.shown(), before, after)
                .map(it -> Cell.lists(schema, it))
                .toList();
        for (int i = 0; i < lists.getLast().size(); i++) {
            Cell list = lists.getLast().get(i);
            list.cellsOfRows().forEach(it -> rowNames.put(it.path(), name(list, it.holder(), it.row())));
            if (list.field().hasOwnRows()) {
                addRows(
                        ofRows,
                        RowMerge.missingFrom(lists.get(1).get(i), lists.get(0).get(i)),
                        lists.get(2).get(i),
                        list);
            }
        }
        List<DraftDifference> all = new ArrayList<>();
        Set<String> contested = new HashSet<>();
        Set<String> known = stored.conflicts().stream().map(Conflict::id).collect(Collectors.toSet());
        for (Conflict conflict : merged.conflicts()) {
            Cell cell = cells.get(conflict.path());
            if (!known.contains(conflict.id()) && cell != null) {
                contested.add(cell.path());
                String row = rowNames.getOrDefault(cell.path(), "");
                all.add(new DraftDifference(
                        Kind.CONFLICT,
                        cell.field(),
                        row,
                        conflict.value(),
                        cell.value(),
                        conflict.author().person(),
                        conflict.author().file()));
            }
        }
        for (Cell cell : cells.values()) {
            Cell earlier = old.get(cell.path());
            if (earlier != null && !contested.contains(cell.path()) && !cell.hasSameValueAs(earlier)) {
                String row = rowNames.getOrDefault(cell.path(), "");
                all.add(new DraftDifference(
                        Kind.CHANGED, cell.field(), row, earlier.value(), cell.value(), null, null));
            }
        }
        all.addAll(ofRows);
        List<FormField> order = schema.allFields().toList();
        all.sort(Comparator.comparingInt(
                it -> order.indexOf(listOf(schema, it.field()).orElse(it.field()))));
        return all;
    }

    /** The list that has this field as a column. */
    public static Optional<FormField> listOf(FormSchema schema, FormField field) {
        return schema.lists().stream()
                .filter(it -> field.path().startsWith(it.path() + "."))
                .findFirst();
    }

    /** @param dropped the rows that the sender removed */
    private static void addRows(List<DraftDifference> all, List<ObjectNode> dropped, Cell before, Cell after) {
        JsonNode none = MissingNode.getInstance();
        Set<String> droppedIds = dropped.stream().map(RowIds::of).collect(Collectors.toSet());
        for (ObjectNode row : RowMerge.missingFrom(after, before)) {
            all.add(ofRow(Kind.ROW_REMOVED, before, row, row.arrayNode().add(row), none));
        }
        for (ObjectNode row : RowMerge.missingFrom(before, after)) {
            all.add(ofRow(Kind.ROW_ADDED, after, row, none, row.arrayNode().add(row)));
        }
        after.rows().stream()
                .filter(it -> droppedIds.contains(RowIds.of(it)))
                .forEach(it ->
                        all.add(ofRow(Kind.ROW_KEPT, after, it, it.arrayNode().add(it), none)));
        if (!RowOrder.isSame(before, after)) {
            all.add(new DraftDifference(Kind.ROWS_MOVED, after.field(), "", before.value(), after.value(), null, null));
        }
    }

    private static DraftDifference ofRow(Kind kind, Cell list, ObjectNode row, JsonNode before, JsonNode after) {
        return new DraftDifference(
                kind, list.field(), name(list, row, list.rows().indexOf(row) + 1), before, after, null, null);
    }

    private static String name(Cell list, ObjectNode row, int number) {
        return RowNames.caption(list.field())
                .map(it -> StringUtils.abbreviate(row.path(it.key()).asString(""), "…", LONGEST_NAME))
                .filter(it -> !it.isBlank())
                .orElse(String.valueOf(number));
    }
}
