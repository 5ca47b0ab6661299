package org.hito.platform.list;

import java.util.List;
import org.hito.platform.sql.PageOf;
import org.jspecify.annotations.Nullable;

/** Supplies the rows of a list. The code that creates a source must check that the user may read all of its rows. */
public abstract sealed class ListSource<T> permits ConvertedSource, MemorySource, PagedSource, SqlSource {

    abstract boolean canSort(Column<?> column);

    /** The source's own order as a column's order, if it is one. */
    abstract <C> ListQuery.@Nullable Sort<C> defaultSort(List<Column<C>> columns);

    abstract int pageSize();

    abstract PageOf<T> page(ListQuery<T> query, @Nullable String after, int limit);

    /** @param exact whether to read all rows, however many there are */
    abstract ListSummary summary(ListQuery<T> query, boolean exact);
}
