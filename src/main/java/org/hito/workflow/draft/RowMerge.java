package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hito.command.FormVersion;
import org.hito.form.FieldType;
import org.hito.form.RowIds;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides which rows a list has after a merge, and in which order. A row that one side removed and the other changed stays.
 *
 * @param mine the list as the page sent it
 * @param theirs the list as it is stored
 * @param base what the page had loaded
 */
record RowMerge(Cell mine, Cell theirs, FormVersion base) {

    /** Gives stored rows that have no id of their own the id of the page's row with the same text, or else the same name. */
    void matchByText() {
        match((own, other) -> IntStream.range(0, own.size()).allMatch(i -> isSame(own.get(i), other.get(i))));
        match((own, other) -> IntStream.range(0, own.size())
                .filter(i -> own.get(i).field().type() == FieldType.TEXTFIELD)
                .limit(1)
                .anyMatch(i -> !other.get(i).isEmpty() && isSame(own.get(i), other.get(i))));
    }

    private boolean isSame(Cell own, Cell other) {
        return other.hasSameValueAs(own) || other.isUnchangedSince(base);
    }

    private void match(BiPredicate<List<Cell>, List<Cell>> sameRow) {
        List<ObjectNode> candidates = missingFrom(mine, theirs);
        for (ObjectNode row : missingFrom(theirs, mine)) {
            String id = RowIds.of(row);
            List<Cell> own = mine.cells(row, id);
            for (int i = 0; i < candidates.size(); i++) {
                if (sameRow.test(own, theirs.cells(candidates.get(i), id))) {
                    candidates.remove(i).put(RowIds.KEY, id);
                    break;
                }
            }
        }
    }

    /** The rows of the second list that the first does not have. */
    static List<ObjectNode> missingFrom(Cell first, Cell second) {
        Set<String> ids = ids(first.rows());
        return second.rows().stream()
                .filter(it -> !ids.contains(RowIds.of(it)))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static Set<String> ids(List<ObjectNode> rows) {
        return rows.stream().map(RowIds::of).collect(Collectors.toSet());
    }

    /** Puts the merged rows that the page has in its order. The others keep their places. */
    List<ObjectNode> inOrderOfPage(List<ObjectNode> merged) {
        Map<String, ObjectNode> byId = merged.stream().collect(Collectors.toMap(RowIds::of, it -> it));
        Set<String> own = ids(mine.rows());
        Iterator<ObjectNode> ordered = mine.rows().stream()
                .flatMap(it -> Stream.ofNullable(byId.get(RowIds.of(it))))
                .iterator();
        return merged.stream()
                .map(it -> own.contains(RowIds.of(it)) ? ordered.next() : it)
                .toList();
    }

    /**
     * Returns copies of the rows, in the stored order. A row that both sides have is the page's.
     *
     * @param unseen whether a stored cell holds something that the page has not shown
     */
    List<ObjectNode> rows(Predicate<Cell> unseen) {
        List<ObjectNode> own = mine.rows();
        List<String> ownIds = own.stream().map(RowIds::of).toList();
        List<ObjectNode> merged = new ArrayList<>();
        for (ObjectNode row : theirs.rows()) {
            int at = ownIds.indexOf(RowIds.of(row));
            if (at >= 0) {
                merged.add(own.get(at));
            } else if (theirs.cells(row, RowIds.of(row)).stream().anyMatch(unseen)) {
                merged.add(row);
            }
        }
        // The page's other rows go before the row that follows them on the page.
        int next = merged.size();
        for (int i = own.size() - 1; i >= 0; i--) {
            ObjectNode row = own.get(i);
            int at = merged.indexOf(row);
            if (at >= 0) {
                next = at;
            } else if (!mine.cells(row, RowIds.of(row)).stream().allMatch(it -> it.isUnchangedSince(base))) {
                merged.add(next, row);
            }
        }
        return merged.stream().map(ObjectNode::deepCopy).toList();
    }
}
