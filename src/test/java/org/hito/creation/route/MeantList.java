package org.hito.creation.route;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The test's own record of what people mean in one list, and of how its rows follow their source. It never reads Hito. */
final class MeantList {

    /** Both a person and the source changed this cell. */
    record Conflict(Row row, String key, String theirs) {}

    /**
     * What the source's changes did to the list.
     *
     * @param orphans edited rows whose source is gone
     * @param orderIsOpen whether no rule says where each row stands now
     */
    record Followed(Set<Event> events, List<Conflict> conflicts, List<Row> orphans, boolean orderIsOpen) {}

    final StepList step;

    /** The rows of the draft, or of the last answers. */
    final List<Row> rows = new ArrayList<>();

    /** The last answers; empty until the step is completed. */
    List<Row> answers = List.of();

    /** Whether the step is completed, and not reopened. */
    boolean done;

    private final List<MeantList> sources;
    private final Set<Integer> removed = new HashSet<>();
    private List<Integer> sourceOrder = List.of();
    private boolean moved;

    MeantList(StepList step, List<MeantList> sources) {
        this.step = step;
        this.sources = sources;
    }

    String name(Row row) {
        return row.get(step.name().key());
    }

    List<String> names() {
        return rows.stream().map(this::name).toList();
    }

    /** The rows of all completed sources with this list's keys, by id. The first source with a value wins. */
    Map<Integer, Row> offered() {
        Map<Integer, Row> offered = new LinkedHashMap<>();
        sources.stream().flatMap(this::offeredBy).forEach(from -> {
            Row row = offered.computeIfAbsent(from.id, Row::new);
            step.columns()
                    .forEach(column -> column.from().stream()
                            .filter(from.cells::containsKey)
                            .forEach(key -> row.cells.putIfAbsent(column.key(), from.get(key))));
            row.source = Map.copyOf(row.cells);
        });
        return offered;
    }

    /** The offered rows of the first source that has any. */
    List<Row> sourceRows() {
        Map<Integer, Row> offered = offered();
        return sources.stream()
                .map(it -> offeredBy(it).map(row -> offered.get(row.id)).toList())
                .filter(it -> !it.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private Stream<Row> offeredBy(MeantList source) {
        return source.answers.stream().filter(step.offers());
    }

    /** The source's rows that the list does not have, and that nobody removed from it. */
    List<Row> newRows() {
        return sourceRows().stream()
                .filter(it -> !removed.contains(it.id) && !ids(rows).contains(it.id))
                .toList();
    }

    /** Whether {@link #follow} would change anything. */
    boolean isBehind() {
        MeantList trial = new MeantList(step, sources);
        rows.forEach(it -> trial.rows.add(it.copy()));
        trial.removed.addAll(removed);
        trial.sourceOrder = sourceOrder;
        trial.moved = moved;
        Followed followed = trial.follow();
        return !followed.events().isEmpty()
                || !followed.conflicts().isEmpty()
                || !followed.orphans().isEmpty();
    }

    /** Takes over what has changed in the source since somebody last worked in this list. */
    Followed follow() {
        List<Row> source = sourceRows();
        Set<Event> events = new HashSet<>();
        List<Conflict> conflicts = new ArrayList<>();
        List<Row> orphans = new ArrayList<>();
        rows.stream()
                .filter(it -> it.source == null && ids(source).contains(it.id))
                .forEach(it -> it.source = it.lostSource);
        for (Row row : rows.stream().filter(it -> it.source != null).toList()) {
            int index = ids(source).indexOf(row.id);
            if (index >= 0) {
                followCells(row, source.get(index), events, conflicts);
            } else if (row.isEdited()) {
                orphans.add(row);
            } else {
                rows.remove(row);
                events.add(Event.ROW_LEFT);
            }
        }
        boolean orderIsOpen = followOrder(ids(source), events);
        return new Followed(events, conflicts, orphans, orderIsOpen);
    }

    private void followCells(Row row, Row source, Set<Event> events, List<Conflict> conflicts) {
        Map<String, String> seen = Map.copyOf(row.source);
        boolean keepsValues = row.isEdited()
                && sources.stream().anyMatch(it -> offeredBy(it).noneMatch(offered -> offered.id == row.id));
        for (Column column : step.columns()) {
            String before = seen.getOrDefault(column.key(), "");
            String theirs = source.get(column.key());
            String hers = row.get(column.key());
            if (theirs.equals(before) || theirs.equals(hers) || (theirs.isEmpty() && keepsValues)) {
                continue;
            }
            if (hers.equals(before)) {
                events.add(seen.equals(row.cells) ? Event.CELL_FOLLOWED : Event.CELL_FOLLOWED_BESIDE_AN_EDIT);
                row.set(column.key(), theirs);
            } else {
                conflicts.add(new Conflict(row, column.key(), theirs));
            }
        }
        row.source = source.source;
    }

    private boolean followOrder(List<Integer> source, Set<Event> events) {
        List<Integer> before = ids(rows);
        boolean ordered = moved && !common(before, sourceOrder).equals(common(sourceOrder, before));
        boolean reordered = !common(source, sourceOrder).equals(common(sourceOrder, source));
        List<Row> arrived = step.takesAll() ? newRows() : List.of();
        if (!arrived.isEmpty() && !(rows.isEmpty() && sourceOrder.isEmpty())) {
            events.add(Event.ROW_ARRIVED);
        }
        rows.addAll(arrived);
        sourceOrder = source;
        if (!step.takesAll() || step.namesOrganisations()) {
            return !sources.isEmpty();
        }
        if (ordered) {
            return !arrived.isEmpty();
        }
        if (!reordered && arrived.isEmpty()) {
            return rows.stream().anyMatch(it -> it.source != null && !source.contains(it.id));
        }
        rows.sort(Comparator.comparing(it -> source.contains(it.id) ? source.indexOf(it.id) : source.size()));
        if (!common(ids(rows), before).equals(before)) {
            events.add(Event.ORDER_FOLLOWED);
        }
        return moved || !source.containsAll(before);
    }

    void remove(Row row) {
        rows.remove(row);
        removed.add(row.id);
    }

    /** Notes that a person has chosen the order. */
    void moved() {
        moved = true;
    }

    boolean differsFromAnswers() {
        return !rows.stream()
                .map(it -> it.cells)
                .toList()
                .equals(answers.stream().map(it -> it.cells).toList());
    }

    void complete() {
        answers = rows.stream().map(Row::copy).toList();
        done = true;
    }

    static List<Integer> ids(List<Row> rows) {
        return rows.stream().map(it -> it.id).toList();
    }

    private static List<Integer> common(List<Integer> ids, List<Integer> others) {
        return ids.stream().filter(others::contains).toList();
    }
}
