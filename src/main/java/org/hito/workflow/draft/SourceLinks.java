package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.hito.form.CarriedList;
import org.hito.form.FormSources;
import org.hito.form.RowIds;
import org.hito.form.RowNames;
import org.hito.form.SourceValues.Origin;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Finds the three versions of each row of a carried list: the list's, the source's and the stored one. Ids come before names. */
final class SourceLinks {

    /** One row. At least one of its versions exists. */
    static final class Link {
        @Nullable
        Origin origin;

        @Nullable
        ObjectNode row;

        CarriedList.@Nullable Row source;
    }

    private final CarriedList list;
    private final List<Link> links = new ArrayList<>();
    private final Map<ObjectNode, String> names = new IdentityHashMap<>();
    private final List<ObjectNode> freeRows;
    private final List<CarriedList.Row> freeSources;

    private SourceLinks(List<ObjectNode> rows, FormSources.Rows source) {
        this.list = source.list();
        this.freeRows = new ArrayList<>(rows);
        this.freeSources = new ArrayList<>(source.rows());
    }

    /** Those with an origin come first, in its order. */
    static List<Link> of(List<Origin> origins, List<ObjectNode> rows, FormSources.Rows source) {
        return new SourceLinks(rows, source).find(origins);
    }

    private List<Link> find(List<Origin> origins) {
        for (Origin origin : origins) {
            Link link = add();
            String id = RowIds.of(origin.values());
            link.origin = origin;
            link.source = take(freeSources, it -> it.ids().contains(id));
            link.row = take(freeRows, it -> RowIds.of(it).equals(id));
            if (link.row == null) {
                link.row = take(freeRows, it -> RowIds.of(it).equals(origin.row()));
            }
        }
        for (ObjectNode row : List.copyOf(freeRows)) {
            CarriedList.Row source = take(freeSources, it -> it.ids().contains(RowIds.of(row)));
            if (source != null) {
                Link link = add();
                link.source = source;
                link.row = take(freeRows, row::equals);
            }
        }
        findSourcesByName(it -> it.origin == null ? null : it.origin.values());
        findSourcesByName(it -> it.row);
        List.copyOf(freeSources).forEach(it -> add().source = it);
        findRowsByName(it -> it.source == null ? null : it.source.values());
        findRowsByName(it -> it.origin == null ? null : it.origin.values());
        freeRows.forEach(it -> add().row = it);
        return links;
    }

    private void findSourcesByName(Function<Link, @Nullable ObjectNode> version) {
        for (Link link : links) {
            String name = link.source == null ? name(version.apply(link)) : "";
            if (!name.isEmpty()) {
                link.source = take(freeSources, it -> name(it.values()).equals(name));
            }
        }
    }

    private void findRowsByName(Function<Link, @Nullable ObjectNode> version) {
        for (Link link : links) {
            String name = link.row == null && !freeRows.isEmpty() ? name(version.apply(link)) : "";
            if (!name.isEmpty()) {
                link.row = take(freeRows, it -> name(it).equals(name));
            }
        }
    }

    private String name(@Nullable ObjectNode row) {
        return row == null
                ? ""
                : names.computeIfAbsent(
                        row,
                        same -> list.name()
                                .map(it -> RowNames.normalised(it, row.path(it.key())))
                                .orElse(""));
    }

    private Link add() {
        Link link = new Link();
        links.add(link);
        return link;
    }

    private static <T> @Nullable T take(List<T> free, Predicate<T> wanted) {
        for (int i = 0; i < free.size(); i++) {
            if (wanted.test(free.get(i))) {
                return free.remove(i);
            }
        }
        return null;
    }
}
