package org.hito.workflow.draft;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.command.FormVersion;
import org.hito.form.RowIds;
import org.hito.form.RowRule;
import tools.jackson.databind.node.ObjectNode;

/** Tells from a page's base whether the rows of a list were moved. A base holds the number of each row. */
final class RowOrder {

    private static final int MOST_ROWS = RowRule.MAX_ROWS + 1;

    private RowOrder() {}

    /** The name under which a draft remembers who moved the rows of a list last. */
    static String path(Cell list) {
        return list.path() + "[]";
    }

    /** What a version holds about the order of a list. */
    static List<Map.Entry<String, Object>> entries(Cell list) {
        List<ObjectNode> rows = list.field().hasOwnRows() ? list.rows() : List.of();
        return IntStream.range(0, Math.min(rows.size(), MOST_ROWS))
                .mapToObj(it -> Map.<String, Object>entry(name(list, rows.get(it)), it))
                .toList();
    }

    /** Whether the rows that the base knows are in another order. Added and removed rows move none. */
    static boolean isChanged(Cell list, FormVersion base) {
        int last = -1;
        for (ObjectNode row : list.rows()) {
            String name = name(list, row);
            if (!base.had(name, null)) {
                do {
                    last++;
                } while (last < MOST_ROWS && !base.had(name, last));
            }
        }
        return last >= MOST_ROWS;
    }

    /** Whether the rows that both lists have are in the same order. */
    static boolean isSame(Cell first, Cell second) {
        return common(first, second).equals(common(second, first));
    }

    private static List<String> common(Cell list, Cell other) {
        Set<String> ids = other.rows().stream().map(RowIds::of).collect(Collectors.toSet());
        return list.rows().stream().map(RowIds::of).filter(ids::contains).toList();
    }

    private static String name(Cell list, ObjectNode row) {
        return list.path() + "[" + RowIds.of(row) + "]";
    }
}
