package org.hito.platform.list;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Collects the ids of the records that the lists of the current page show, so that the tamper check can skip the others. */
public final class VisibleRows {

    private static final String ATTRIBUTE = VisibleRows.class.getName();

    private record Collected(Set<String> ids) {}

    private VisibleRows() {}

    /** A {@link RecordList} calls this for its rows. A page that draws a list itself must call it too. */
    public static void add(Stream<UUID> ids) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            Set<String> all = new HashSet<>(ids().orElse(Set.of()));
            ids.forEach(it -> all.add(it.toString()));
            request.setAttribute(ATTRIBUTE, new Collected(all), RequestAttributes.SCOPE_REQUEST);
        }
    }

    /** Empty if the page has not said which rows it shows. */
    public static Optional<Set<String>> ids() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        return request != null
                        && request.getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST)
                                instanceof Collected collected
                ? Optional.of(collected.ids)
                : Optional.empty();
    }

    /** A row is identified by its declared id, or else by the id at the end of its title's link. */
    static <T> void add(RecordList<T> list, List<ListView.Row<T>> rows) {
        Function<T, ? extends @Nullable Object> id = list.id;
        List<UUID> ids = rows.stream()
                .map(it -> String.valueOf(id == null ? it.title().path() : id.apply(it.item())))
                .flatMap(it -> Ids.find(it.substring(it.lastIndexOf('/') + 1)).stream())
                .toList();
        if (ids.size() == rows.size()) {
            add(ids.stream());
        }
    }
}
