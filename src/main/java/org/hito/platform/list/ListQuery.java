package org.hito.platform.list;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The sort order, filters and search text that a request applies to a list.
 *
 * @param sort null for the source's own order
 * @param search what the user typed, or an empty string
 * @param text formats a value as the user reads it
 */
record ListQuery<T>(
        List<Column<T>> columns,
        @Nullable Sort<T> sort,
        List<Condition<T>> conditions,
        String search,
        Function<Object, String> text) {

    record Sort<T>(Column<T> column, boolean descending) {

        /** The value of the {@code sort} parameter. */
        String parameter() {
            return (descending ? "-" : "") + column.name;
        }
    }

    /** A filter that is set. It compares a column with a value of the column's own type. */
    record Condition<T>(Column<T> column, Comparison comparison, Comparable<?> value) {}

    enum Comparison {
        EQUAL,
        AT_LEAST,
        LESS
    }

    boolean narrows() {
        return !conditions.isEmpty() || !search.isEmpty();
    }

    List<Column<T>> searched() {
        return columns.stream().filter(it -> it.searched).toList();
    }

    List<Column<T>> totalled() {
        return columns.stream().filter(it -> it.totalled).toList();
    }
}
