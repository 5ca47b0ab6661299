package org.hito.platform.sql;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One page of a keyset-paginated list: the items and, if there are more, the opaque cursor of the next page. */
public record PageOf<T>(List<T> items, @Nullable String next) {

    public static <T> PageOf<T> empty() {
        return new PageOf<>(List.of(), null);
    }

    /** Cuts a list that was read with one row more than {@code limit}. */
    public static <T> PageOf<T> cut(List<T> rows, int limit, Function<T, Cursor> key) {
        if (rows.size() <= limit) {
            return new PageOf<>(List.copyOf(rows), null);
        }
        List<T> items = List.copyOf(rows.subList(0, limit));
        return new PageOf<>(items, key.apply(items.get(limit - 1)).encoded());
    }

    /** Returns a page of a short list that is fully in memory. {@code key} identifies a row. */
    public static <T> PageOf<T> of(List<T> all, @Nullable String after, int limit, Function<T, ?> key) {
        Cursor cursor = Cursor.parse(after, 1);
        List<T> rows = all.stream()
                .dropWhile(
                        it -> cursor != null && !String.valueOf(key.apply(it)).equals(cursor.part(0)))
                .skip(cursor == null ? 0 : 1)
                .limit(limit + 1L)
                .toList();
        return cut(rows, limit, it -> Cursor.of(key.apply(it)));
    }

    /** Streams the rows of all pages, loading each page lazily. */
    public static <T> Stream<T> all(Function<@Nullable String, PageOf<T>> read) {
        return Stream.iterate(
                        Optional.of(read.apply(null)),
                        Optional::isPresent,
                        it -> it.map(PageOf::next).map(read))
                .flatMap(it -> it.orElseThrow().items().stream());
    }

    /** Maps all items at once, for conversions that are better done in bulk. */
    public <R> PageOf<R> with(Function<List<T>, List<R>> mapper) {
        return new PageOf<>(mapper.apply(items), next);
    }

    public <R> PageOf<R> map(Function<? super T, ? extends R> mapping) {
        return with(all -> all.stream().<R>map(mapping).toList());
    }
}
