package org.hito.modelling.comparison;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.modelling.comparison.FileChanges.Change;
import org.hito.modelling.comparison.FileChanges.Detail;
import org.hito.modelling.comparison.FileChanges.Status;
import org.hito.modelling.comparison.OutlineElement.Property;
import org.jspecify.annotations.Nullable;

/**
 * Lists the elements that were added, changed, moved or removed between two versions of a process, form or decision
 * table.
 */
record OutlineComparison(Outline before, Outline after, ComparisonTexts wording) {

    /** The title of a new part already shows these properties. */
    private static final Set<String> IN_TITLE =
            Set.of("kind", "name", "label", "dateLabel", "title", "decision.name", "translation");

    List<Change> changes() {
        Map<String, OutlineElement> remaining = new HashMap<>(before.byId());
        Set<String> moved = moved();
        List<Change> added = new ArrayList<>();
        List<Change> changed = new ArrayList<>();
        for (OutlineElement outlineElement : after.parts()) {
            OutlineElement old = remaining.remove(outlineElement.id());
            if (old == null) {
                added.add(change(Status.ADDED, outlineElement, detailsOfNew(outlineElement)));
                continue;
            }
            List<Detail> details = differences(old, outlineElement);
            if (moved.contains(outlineElement.id())) {
                details.add(
                        new Detail(wording.label("position"), position(before, old), position(after, outlineElement)));
            }
            if (!details.isEmpty()) {
                changed.add(change(Status.CHANGED, outlineElement, details));
            }
        }
        List<Change> removed = before.parts().stream()
                .filter(it -> remaining.containsKey(it.id()))
                .map(it -> change(Status.REMOVED, it, List.of()))
                .toList();
        return Stream.of(added, removed, changed).flatMap(List::stream).toList();
    }

    private static Change change(Status status, OutlineElement outlineElement, List<Detail> details) {
        return new Change(
                status, outlineElement.id(), outlineElement.kind() + " " + outlineElement.name(), List.copyOf(details));
    }

    private List<Detail> detailsOfNew(OutlineElement outlineElement) {
        List<Detail> details = new ArrayList<>();
        outlineElement.properties().forEach((key, property) -> {
            if (!IN_TITLE.contains(key)) {
                details.add(new Detail(property.label(), null, property.text()));
            }
        });
        if (!before.sequence().isEmpty() && after.sequence().contains(outlineElement)) {
            details.add(new Detail(wording.label("position"), null, position(after, outlineElement)));
        }
        return details;
    }

    private List<Detail> differences(OutlineElement old, OutlineElement outlineElement) {
        Map<String, Property> all = new LinkedHashMap<>(old.properties());
        all.putAll(outlineElement.properties());
        Property none = new Property("", "", wording.text("not-set"));
        List<Detail> details = new ArrayList<>();
        all.forEach((key, property) -> {
            Property from = old.properties().getOrDefault(key, none);
            Property to = outlineElement.properties().getOrDefault(key, none);
            if (!from.value().equals(to.value())) {
                // Different values can read the same, such as two forms with the same title.
                details.add(
                        from.text().equals(to.text())
                                ? new Detail(property.label(), from.value(), to.value())
                                : new Detail(property.label(), from.text(), to.text()));
            }
        });
        return details;
    }

    private String position(Outline outline, OutlineElement outlineElement) {
        int index = outline.sequence().indexOf(outlineElement);
        return index < 1
                ? wording.text("position.first")
                : wording.text(
                        "position.after", outline.sequence().get(index - 1).name());
    }

    /** The fewest parts that explain the new order: those outside a longest subsequence that is still in the old order. */
    private Set<String> moved() {
        Map<String, Integer> oldIndexes = new HashMap<>();
        before.sequence().forEach(it -> oldIndexes.putIfAbsent(it.id(), oldIndexes.size()));
        Set<String> moved = new HashSet<>();
        TreeMap<Integer, Run> runsByEnd = new TreeMap<>();
        for (OutlineElement outlineElement : after.sequence()) {
            Integer index = oldIndexes.get(outlineElement.id());
            if (index != null) {
                moved.add(outlineElement.id());
                runsByEnd.tailMap(index, true).pollFirstEntry();
                runsByEnd.put(index, new Run(outlineElement.id(), last(runsByEnd.headMap(index))));
            }
        }
        for (Run run = last(runsByEnd); run != null; run = run.previous) {
            moved.remove(run.id);
        }
        return moved;
    }

    private static @Nullable Run last(SortedMap<Integer, Run> runs) {
        return runs.isEmpty() ? null : runs.get(runs.lastKey());
    }

    private record Run(String id, @Nullable Run previous) {}
}
