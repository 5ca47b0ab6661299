package org.hito.workflow.draft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.hito.form.CarriedList;
import org.hito.form.FormField;
import org.hito.form.FormSources;
import org.hito.form.HiddenFields;
import org.hito.form.RowIds;
import org.hito.form.RowPositions;
import org.hito.form.RowRule;
import org.hito.form.SourceValues.Origin;
import org.hito.form.SourceValues.State;
import org.hito.workflow.draft.SourceChange.Kind;
import org.hito.workflow.draft.SourceLinks.Link;
import org.hito.workflow.draft.SourceMerge.Decision;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The part of a {@link SourceMerge} that lets one list follow its source. */
final class SourceRowMerge {

    /** Stands for a source value that was not stored. It equals no answer, so the cell counts as edited. */
    private static final JsonNode UNKNOWN =
            JsonNodeFactory.instance.objectNode().put("unknown", true);

    private final Cell list;
    private final FormSources.Rows source;
    private final Function<SourceChange, Decision> decisions;
    private final List<SourceChange> changes;
    private final List<ObjectNode> rows;
    private List<Link> links = List.of();

    /** Whether somebody has ordered the carried rows. */
    private boolean ordered;

    /** The place of each source row, by its id. */
    private final Map<String, Integer> places = new HashMap<>();

    /**
     * @param list receives the merged rows
     * @param changes receives the differences
     */
    SourceRowMerge(
            Cell list,
            FormSources.Rows source,
            Function<SourceChange, Decision> decisions,
            List<SourceChange> changes) {
        this.list = list;
        this.source = source;
        this.decisions = decisions;
        this.changes = changes;
        this.rows = list.rows();
        source.rows().forEach(it -> places.putIfAbsent(RowIds.of(it.values()), places.size()));
    }

    /**
     * Returns the origins to store.
     *
     * @param stored null if they are unknown
     * @param carried the ids of rows that were carried, even if they have no origin
     * @param wasOrdered whether an earlier merge found that somebody had ordered the rows
     */
    List<Origin> merge(@Nullable List<Origin> stored, Set<String> carried, boolean wasOrdered) {
        boolean fixed = !list.field().hasOwnRows();
        if (fixed) {
            identifyByPosition(stored);
        }
        List<String> before = ids(rows);
        links = SourceLinks.of(stored == null ? List.of() : stored, rows, source);
        ordered = wasOrdered || !followOrder();
        boolean mayBeCarried = stored == null && source.list().mode() != CarriedList.Mode.TICKED;
        List<Origin> origins = new ArrayList<>();
        for (Link link : links) {
            ObjectNode row = link.row;
            if (link.origin == null && row != null && link.source != null) {
                ObjectNode values = stored == null ? unknownWhereDifferent(row, link.source) : link.source.values();
                link.origin = origin(row, link.source.source(), values);
            } else if (link.origin == null && row != null && (mayBeCarried || carried.contains(RowIds.of(row)))) {
                link.origin = origin(row, source.list().sources().get(0), unknown(row));
            }
            Origin next = link.origin == null ? takeIfNew(link.source, stored != null) : follow(link.origin, link);
            if (next != null) {
                origins.add(next);
            }
        }
        if (!before.equals(ids(rows))) {
            RowPositions.dropHidden(list.field(), list.stored());
            list.setRows(rows);
        }
        if (fixed) {
            list.rows().forEach(it -> it.remove(RowIds.KEY));
        }
        origins.sort(Comparator.comparing(it -> place(it.values())));
        return origins;
    }

    boolean isOrdered() {
        return ordered;
    }

    /** A page sends no ids for a list of fixed length, whose rows never move by hand. */
    private void identifyByPosition(@Nullable List<Origin> stored) {
        List<String> ids = stored == null
                ? source.rows().stream().map(it -> RowIds.of(it.values())).toList()
                : stored.stream()
                        .filter(it -> it.state() == State.FOLLOWING)
                        .map(Origin::row)
                        .toList();
        for (int i = 0; i < Math.min(ids.size(), rows.size()); i++) {
            rows.get(i).put(RowIds.KEY, ids.get(i));
        }
    }

    /** Returns false, and moves nothing, if somebody has ordered the carried rows. The list's own rows keep their places. */
    private boolean followOrder() {
        List<ObjectNode> carried = new ArrayList<>();
        Map<String, Integer> now = new HashMap<>();
        for (Link link : links) {
            if (link.origin != null && link.row != null && link.source != null) {
                carried.add(link.row);
                now.put(RowIds.of(link.row), place(link.source.values()));
            }
        }
        if (!ids(carried).equals(ids(rows).stream().filter(now::containsKey).toList())) {
            return false;
        }
        List<ObjectNode> sorted = carried.stream()
                .sorted(Comparator.comparing(it -> now.getOrDefault(RowIds.of(it), 0)))
                .toList();
        if (!sorted.equals(carried)) {
            Iterator<ObjectNode> next = sorted.iterator();
            rows.replaceAll(it -> now.containsKey(RowIds.of(it)) ? next.next() : it);
            changes.add(new SourceChange(
                    Kind.MOVED, list.field(), list.path(), "", "", firstSource(), array(carried), array(sorted)));
        }
        return true;
    }

    private @Nullable Origin follow(Origin origin, Link link) {
        ObjectNode row = link.row;
        CarriedList.Row now = link.source;
        if (row == null) {
            return absent(origin, now);
        }
        boolean lost = now == null || (origin.initial() && !source.isInitial(now));
        if (lost && origin.state() != State.KEPT) {
            // If a further source still has the row, it is the first one that lacks it.
            String from = now == null || now.drafted() ? origin.source() : firstSource();
            SourceChange question = change(Kind.ORPHANED, row, from);
            // A row that is back after it has left was put there by a person.
            boolean asks = list.field().hasOwnRows() && (origin.state() == State.LEFT || isEdited(row, origin));
            Decision decision = asks ? decisions.apply(question) : Decision.FOLLOW;
            if (decision == Decision.OPEN) {
                changes.add(question);
                return new Origin(RowIds.of(row), origin.source(), origin.values(), origin.initial(), origin.state());
            }
            if (decision == Decision.FOLLOW) {
                rows.remove(row);
                changes.add(change(Kind.LEFT, row, from));
                ObjectNode last = row.deepCopy().put(RowIds.KEY, RowIds.of(origin.values()));
                return new Origin(RowIds.of(row), from, last, false, State.LEFT);
            }
            if (now != null && !now.drafted()) {
                // Another source still has the row. It is kept as its user saw it, and follows only later changes
                // there.
                return source.origin(RowIds.of(row), now);
            }
        }
        // Another step's draft may still have a kept row.
        return now == null || (now.drafted() && (lost || origin.state() == State.KEPT))
                ? new Origin(RowIds.of(row), origin.source(), origin.values(), false, State.KEPT)
                : new Origin(
                        RowIds.of(row),
                        now.source(),
                        followCells(row, origin, now),
                        source.isInitial(now),
                        State.FOLLOWING);
    }

    /** A row that was removed on purpose stays away. One that has left returns with its source. */
    private @Nullable Origin absent(Origin origin, CarriedList.@Nullable Row now) {
        if (origin.state() == State.LEFT) {
            if (now != null && (source.isInitial(now) || source.list().mode() == CarriedList.Mode.TICKED)) {
                return takeIfNew(now, true);
            }
            changes.add(change(Kind.LEFT, origin.values(), origin.source()));
            return origin;
        }
        if (origin.state() == State.OFFERED) {
            return takeIfNew(now, false);
        }
        return now == null ? origin : source.origin(origin.row(), now);
    }

    /** @param known whether the row is known to be new */
    private @Nullable Origin takeIfNew(CarriedList.@Nullable Row now, boolean known) {
        if (now == null || !source.isInitial(now)) {
            return null;
        }
        Origin origin = source.origin(RowIds.of(now.values()), now);
        if (!known || rows.size() >= RowRule.MAX_ROWS) {
            changes.add(change(Kind.OFFERED, now.values(), now.source()));
            return origin.in(State.OFFERED);
        }
        rows.add(ordered ? rows.size() : placeInList(now), now.values().deepCopy());
        changes.add(change(Kind.ADDED, now.values(), now.source()));
        return origin;
    }

    /** After the last of the rows that come before it in the source. */
    private int placeInList(CarriedList.Row added) {
        Map<String, Integer> byRow = new HashMap<>(places);
        for (Link link : links) {
            if (link.row != null && link.source != null) {
                byRow.put(RowIds.of(link.row), place(link.source.values()));
            }
        }
        int at = rows.size();
        while (at > 0 && byRow.getOrDefault(RowIds.of(rows.get(at - 1)), Integer.MAX_VALUE) > place(added.values())) {
            at--;
        }
        return at;
    }

    /** Returns the source values to store. */
    private ObjectNode followCells(ObjectNode row, Origin origin, CarriedList.Row now) {
        String id = RowIds.of(row);
        ObjectNode next = now.values().deepCopy();
        List<Cell> own = list.cells(row, id);
        List<Cell> before = list.cells(origin.values(), id);
        List<Cell> theirs = list.cells(next, id);
        List<FormField> hidden = HiddenFields.in(list.field(), row);
        String name = name(row);
        // If one of several sources has lost a row that somebody works on, the values from that source become her own.
        boolean keepsValues = now.sources().size() < source.list().sources().size() && isEdited(row, origin);
        for (int i = 0; i < own.size(); i++) {
            Cell cell = own.get(i);
            Cell other = theirs.get(i);
            if (!isCarried(cell) || other.hasSameValueAs(before.get(i)) || other.hasSameValueAs(cell)) {
                continue;
            }
            String from = now.cellSources().get(cell.field().key());
            if (from == null && keepsValues) {
                continue;
            }
            Function<Kind, SourceChange> change = kind -> new SourceChange(
                    kind,
                    cell.field(),
                    cell.path(),
                    id,
                    name,
                    from == null ? now.source() : from,
                    cell.value(),
                    other.value());
            boolean untouched = cell.hasSameValueAs(before.get(i)) || hidden.contains(cell.field());
            Decision decision = untouched ? Decision.FOLLOW : decisions.apply(change.apply(Kind.CONTESTED));
            if (decision == Decision.FOLLOW) {
                changes.add(change.apply(Kind.FOLLOWED));
                cell.set(other.value());
            } else if (decision == Decision.OPEN) {
                changes.add(change.apply(Kind.CONTESTED));
                other.set(before.get(i).value());
            }
        }
        source.list().fields().stream()
                .filter(it -> it.readonly() && next.has(it.key()))
                .forEach(it -> row.set(it.key(), next.get(it.key())));
        return next;
    }

    private boolean isEdited(ObjectNode row, Origin origin) {
        List<Cell> own = list.cells(row, "");
        List<Cell> before = list.cells(origin.values(), "");
        List<FormField> hidden = HiddenFields.in(list.field(), row);
        return IntStream.range(0, own.size())
                .filter(i -> !own.get(i).field().isPosition()
                        && !hidden.contains(own.get(i).field()))
                .anyMatch(i -> !own.get(i).hasSameValueAs(before.get(i)));
    }

    /** An answer for which the source has none can only have been typed. */
    private ObjectNode unknownWhereDifferent(ObjectNode row, CarriedList.Row now) {
        ObjectNode values = now.values().deepCopy();
        List<Cell> own = list.cells(row, "");
        List<Cell> theirs = list.cells(values, "");
        IntStream.range(0, own.size())
                .filter(i -> now.values().has(own.get(i).field().key())
                        && !own.get(i).hasSameValueAs(theirs.get(i)))
                .forEach(i -> theirs.get(i).set(UNKNOWN));
        return values;
    }

    private ObjectNode unknown(ObjectNode row) {
        ObjectNode values = row.objectNode().put(RowIds.KEY, RowIds.of(row));
        source.list().fields().forEach(it -> values.set(it.key(), UNKNOWN));
        return values;
    }

    private static Origin origin(ObjectNode row, String from, ObjectNode values) {
        return new Origin(RowIds.of(row), from, values, false, State.FOLLOWING);
    }

    private SourceChange change(Kind kind, ObjectNode row, String from) {
        String id = RowIds.of(row);
        JsonNode value = array(List.of(row));
        JsonNode none = array(List.of());
        boolean inSource = kind == Kind.ADDED || kind == Kind.OFFERED;
        return new SourceChange(
                kind,
                list.field(),
                list.path() + "[" + id + "]",
                id,
                name(row),
                from,
                inSource ? none : value,
                inSource ? value : none);
    }

    private String name(ObjectNode row) {
        return source.list()
                .name()
                .map(it -> row.path(it.key()).stringValue(""))
                .orElse("");
    }

    private String firstSource() {
        return source.rows().get(0).source();
    }

    private int place(ObjectNode values) {
        return places.getOrDefault(RowIds.of(values), Integer.MAX_VALUE);
    }

    private static boolean isCarried(Cell cell) {
        return cell.field().properties().containsKey(FormField.FROM);
    }

    private static List<String> ids(List<ObjectNode> rows) {
        return rows.stream().map(RowIds::of).toList();
    }

    private static JsonNode array(List<ObjectNode> rows) {
        return JsonNodeFactory.instance.arrayNode().addAll(rows).deepCopy();
    }
}
