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

/**
 * The records that the lists of the current page show, so that the tamper check can skip the others.
 *
 * @param complete false if the page has not said which rows it shows, or also shows rows without an id
 */
public record VisibleRows(Set<String> ids, boolean complete) {

    private static final String ATTRIBUTE = VisibleRows.class.getName();

    public static VisibleRows ofRequest() {
        return collected().orElse(new VisibleRows(Set.of(), false));
    }

    /** A {@link RecordList} calls this for its rows. A page that draws a list itself must call it too. */
    public static void add(Stream<UUID> ids) {
        add(ids, true);
    }

    /** A row is identified by its declared id, or else by the id at the end of its title's link. */
    static <T> void add(RecordList<T> list, List<ListView.Row<T>> rows) {
        Function<T, ? extends @Nullable Object> id = list.id;
        List<UUID> ids = rows.stream()
                .map(it -> String.valueOf(id == null ? it.title().path() : id.apply(it.item())))
                .flatMap(it -> Ids.find(it.substring(it.lastIndexOf('/') + 1)).stream())
                .toList();
        add(ids.stream(), ids.size() == rows.size());
    }

    static void add(Stream<UUID> ids, boolean complete) {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        if (request != null) {
            VisibleRows before = collected().orElse(new VisibleRows(Set.of(), true));
            Set<String> all = new HashSet<>(before.ids);
            ids.forEach(it -> all.add(it.toString()));
            request.setAttribute(
                    ATTRIBUTE, new VisibleRows(all, before.complete && complete), RequestAttributes.SCOPE_REQUEST);
        }
    }

    private static Optional<VisibleRows> collected() {
        return Optional.ofNullable(RequestContextHolder.getRequestAttributes())
                .map(it -> (VisibleRows) it.getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST));
    }
}
