package org.hito.creation.questionnaire.wordimport;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.hito.command.FormVersion;
import org.hito.form.FormField;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.workflow.paste.PastedCells;
import tools.jackson.databind.node.ObjectNode;

/** Gives ids to the rows that a file adds, so that a row which the draft already has is not added again. */
final class NewRowIds {

    private final FormField list;
    private final List<ObjectNode> rows;
    private final Set<String> taken;

    /** @param exported the rows of the download */
    NewRowIds(FormField list, List<ObjectNode> rows, List<ObjectNode> exported) {
        this.list = list;
        this.rows = rows;
        this.taken = exported.stream().map(RowIds::of).collect(Collectors.toCollection(HashSet::new));
    }

    /** @param earlier the rows of the file's earlier version, if it has one */
    void assign(List<ObjectNode> earlier, List<ObjectNode> current) {
        match(earlier, (row, other) -> equalCells(row, other) == row.size() && other.size() == row.size() + 1);
        match(earlier, (row, other) -> !name(row).isEmpty() && name(row).equals(name(other)));
        match(earlier, (row, other) -> 2 * equalCells(row, other) > row.size());
        // A row that only the earlier version has was removed, and must not lend its id.
        earlier.forEach(it -> taken.add(RowIds.of(it)));
        match(current, (row, other) -> PastedCells.isSameRow(list, other, row));
        for (ObjectNode row : rows) {
            if (RowIds.of(row).isEmpty()) {
                String id = RowIds.from(list.path() + (name(row).isEmpty() ? row.toString() : name(row)));
                while (!taken.add(id)) {
                    id = RowIds.from(id);
                }
                row.put(RowIds.KEY, id);
            }
        }
    }

    private void match(List<ObjectNode> others, BiPredicate<ObjectNode, ObjectNode> isSame) {
        for (ObjectNode row : rows) {
            others.stream()
                    .map(it -> Map.entry(RowIds.of(it), it))
                    .filter(it ->
                            !row.has(RowIds.KEY) && !taken.contains(it.getKey()) && isSame.test(row, it.getValue()))
                    .findFirst()
                    .ifPresent(it -> {
                        taken.add(it.getKey());
                        row.put(RowIds.KEY, it.getKey());
                    });
        }
    }

    private static long equalCells(ObjectNode row, ObjectNode other) {
        return row.propertyStream()
                .filter(it -> FormVersion.isSame(it.getValue(), other.path(it.getKey())))
                .count();
    }

    /** Empty where different rows often have one name, as an organisation's commitments do. */
    private String name(ObjectNode row) {
        return RowNames.caption(list)
                .filter(it -> !it.isReference() && (!it.holdsOrganisation() || list.listsParticipants()))
                .map(it -> RowNames.normalised(it, row.path(it.key())))
                .orElse("");
    }
}
