package org.hito.platform.list;

import java.util.List;
import java.util.function.Function;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;

/** A {@link SqlSource} whose pages are converted to another row type. */
public final class ConvertedSource<S, T> extends ListSource<T> {

    private final SqlSource<S> source;
    private final Function<List<S>, List<T>> conversion;

    ConvertedSource(SqlSource<S> source, Function<List<S>, List<T>> conversion) {
        this.source = source;
        this.conversion = conversion;
    }

    /** Adds a second conversion, as {@link SqlSource#with} does. */
    public <R> ConvertedSource<S, R> with(Function<List<T>, List<R>> next) {
        return new ConvertedSource<>(source, conversion.andThen(next));
    }

    @Override
    boolean canSort(Column<?> column) {
        return source.canSort(column);
    }

    @Override
    <C> ListQuery.@Nullable Sort<C> defaultSort(List<Column<C>> columns) {
        return source.defaultSort(columns);
    }

    @Override
    int pageSize() {
        return source.pageSize();
    }

    @Override
    PageOf<T> page(ListQuery<T> query, @Nullable String after, int limit) {
        return source.read(query, after, limit).with(conversion);
    }

    @Override
    ListSummary summary(ListQuery<T> query, boolean exact) {
        return source.summarize(query, exact);
    }
}
