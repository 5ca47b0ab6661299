package org.hito.platform.list;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.hito.platform.sql.PageLimit;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * Supplies rows that no single query can sort, because they are merged or computed. The default order reads one page. Any other
 * order, and a filter on a column, reads all rows.
 */
public final class PagedSource<T> extends ListSource<T> {

    private static final int BATCH = 5_000;

    /** Reads the page after a cursor, in the default order. */
    public interface Reader<T> {
        PageOf<T> page(@Nullable String after, int limit);
    }

    private final Reader<T> reader;
    private final SingletonSupplier<List<T>> all;
    private UnaryOperator<List<T>> completion = UnaryOperator.identity();
    private String completedColumn = "";

    public PagedSource(Reader<T> reader) {
        this.reader = reader;
        this.all = SingletonSupplier.of(
                () -> PageOf.all(after -> reader.page(after, BATCH)).toList());
    }

    /** Computes a costly column only for the rows of a page, unless the list is sorted by it. The column cannot have a filter or a total. */
    public PagedSource<T> completing(String column, UnaryOperator<List<T>> rows) {
        completedColumn = column;
        completion = rows;
        return this;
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
        return PageLimit.DEFAULT;
    }

    @Override
    PageOf<T> page(ListQuery<T> query, @Nullable String after, int limit) {
        ListQuery.Sort<T> sort = query.sort();
        if (sort != null && sort.column().name.equals(completedColumn)) {
            return new MemorySource<>(completion.apply(all.obtain())).page(query, after, limit);
        }
        PageOf<T> page = readsAll(query)
                ? new MemorySource<>(all.obtain()).page(query, after, limit)
                : reader.page(after, limit);
        return page.with(completion);
    }

    /** Only a list of several pages is asked for its summary. */
    @Override
    ListSummary summary(ListQuery<T> query, boolean exact) {
        return exact || readsAll(query)
                ? new MemorySource<>(all.obtain()).summary(query, true)
                : new ListSummary(pageSize(), false, Map.of());
    }

    private static boolean readsAll(ListQuery<?> query) {
        return query.sort() != null || query.narrows();
    }
}
