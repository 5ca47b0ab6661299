package org.hito.platform.list;

import java.text.Collator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;

/** Supplies the rows of a short list from memory. Rows with equal values keep the order in which they were given. */
final class MemorySource<T> extends ListSource<T> {

    private final List<T> rows;

    MemorySource(Collection<T> rows) {
        this.rows = List.copyOf(rows);
    }

    @Override
    boolean canSort(Column<?> column) {
        return true;
    }

    @Override
    <C> ListQuery.@Nullable Sort<C> defaultSort(List<Column<C>> columns) {
        return null;
    }

    @Override
    int pageSize() {
        return PageLimit.MAX;
    }

    @Override
    PageOf<T> page(ListQuery<T> query, @Nullable String after, int limit) {
        List<T> found = new ArrayList<>(matching(query));
        ListQuery.Sort<T> sort = query.sort();
        if (sort != null) {
            found.sort(order(sort, query));
        }
        Cursor cursor = Cursor.parse(after, 1);
        int start = cursor == null ? 0 : (int) Math.max(0, Math.min(cursor.number(0), found.size()));
        int end = Math.min(start + limit, found.size());
        return new PageOf<>(
                found.subList(start, end), end < found.size() ? Cursor.of(end).encoded() : null);
    }

    @Override
    ListSummary summary(ListQuery<T> query, boolean exact) {
        return ListSummary.of(matching(query), query);
    }

    private List<T> matching(ListQuery<T> query) {
        List<String> terms = List.of(SearchPatterns.plain(query.search()).split("\\s+"));
        return rows.stream()
                .filter(row -> query.conditions().stream().allMatch(it -> meets(row, it)))
                .filter(row -> query.search().isEmpty() || terms.stream().allMatch(searchedText(row, query)::contains))
                .toList();
    }

    private String searchedText(T row, ListQuery<T> query) {
        return SearchPatterns.plainFullText(query.searched().stream()
                .flatMap(it -> Stream.ofNullable(it.shown(row)))
                .map(query.text())
                .collect(Collectors.joining(" ")));
    }

    private boolean meets(T row, ListQuery.Condition<T> condition) {
        Object value = condition.column().value.apply(row);
        return value != null
                && switch (condition.comparison()) {
                    case EQUAL -> value.equals(condition.value());
                    case AT_LEAST -> compare(value, condition.value()) >= 0;
                    case LESS -> compare(value, condition.value()) < 0;
                };
    }

    /** Absent values come last in both directions. */
    private Comparator<T> order(ListQuery.Sort<T> sort, ListQuery<T> query) {
        Column<T> column = sort.column();
        Comparator<Object> ascending = column.type == ColumnType.TEXT
                ? Comparator.comparing(query.text(), Collator.getInstance(LocaleContextHolder.getLocale()))
                : MemorySource::compare;
        Comparator<@Nullable Object> values =
                Comparator.nullsLast(sort.descending() ? ascending.reversed() : ascending);
        return (one, other) -> values.compare(column.value.apply(one), column.value.apply(other));
    }

    @SuppressWarnings("unchecked")
    private static int compare(Object one, Object other) {
        return ((Comparable<Object>) one).compareTo(other);
    }
}
