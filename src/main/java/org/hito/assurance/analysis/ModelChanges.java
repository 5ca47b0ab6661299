package org.hito.assurance.analysis;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.hito.assurance.analysis.VersionChange.Kind;
import org.hito.workflow.engine.Models.Part;

/**
 * Compares the steps of two versions of a process model. A step has moved if its predecessors changed, counting only steps
 * that both versions have. Adding or removing a step between two others moves neither.
 */
final class ModelChanges {

    private final Map<String, Part> old;
    private final Map<String, Part> now;
    private final Set<String> both;
    private final BiFunction<String, String, String> names;

    /** @param names returns a step's name in the user's language, given its id and its name in the diagram */
    private ModelChanges(List<Part> before, List<Part> after, BiFunction<String, String, String> names) {
        this.old = byId(before);
        this.now = byId(after);
        this.both = new HashSet<>(named(old));
        this.both.retainAll(named(now));
        this.names = names;
    }

    static List<VersionChange> between(List<Part> before, List<Part> after, BiFunction<String, String, String> names) {
        return new ModelChanges(before, after, names).all();
    }

    private List<VersionChange> all() {
        List<VersionChange> changes = new ArrayList<>();
        for (String id : named(now)) {
            Part part = Objects.requireNonNull(now.get(id));
            if (both.contains(id)) {
                compare(Objects.requireNonNull(old.get(id)), part, changes);
            } else {
                changes.add(new VersionChange(Kind.ADDED, id, name(part), null, null));
            }
        }
        named(old).stream()
                .filter(it -> !both.contains(it))
                .forEach(it -> changes.add(
                        new VersionChange(Kind.REMOVED, it, name(Objects.requireNonNull(old.get(it))), null, null)));
        return changes;
    }

    private void compare(Part then, Part part, List<VersionChange> changes) {
        Set<String> behind = predecessors(then, old);
        Set<String> behindNow = predecessors(part, now);
        if (!behind.equals(behindNow)) {
            changes.add(new VersionChange(Kind.MOVED, part.id(), name(part), joinNames(behind), joinNames(behindNow)));
        }
        if (!Objects.equals(then.name(), part.name())) {
            changes.add(new VersionChange(Kind.RENAMED, part.id(), name(part), then.name(), part.name()));
        }
        if (!Objects.equals(then.doneBy(), part.doneBy())) {
            changes.add(new VersionChange(Kind.GIVEN, part.id(), name(part), then.doneBy(), part.doneBy()));
        }
        if (!Objects.equals(then.leadsTo(), part.leadsTo())) {
            changes.add(new VersionChange(Kind.CHANGED, part.id(), name(part), null, null));
        }
    }

    /** The step's nearest predecessors that exist in both versions. */
    private Set<String> predecessors(Part part, Map<String, Part> version) {
        Set<String> found = new TreeSet<>();
        Set<String> seen = new HashSet<>();
        Deque<String> back = new ArrayDeque<>(part.after());
        while (!back.isEmpty()) {
            String id = back.pop();
            if (both.contains(id)) {
                found.add(id);
            } else if (seen.add(id) && version.get(id) != null) {
                back.addAll(Objects.requireNonNull(version.get(id)).after());
            }
        }
        return found;
    }

    private String joinNames(Set<String> ids) {
        return ids.stream().map(it -> name(Objects.requireNonNull(now.get(it)))).collect(Collectors.joining(", "));
    }

    private String name(Part part) {
        return names.apply(part.id(), Objects.requireNonNullElse(part.name(), part.id()));
    }

    private static Map<String, Part> byId(List<Part> parts) {
        return parts.stream().collect(Collectors.toMap(Part::id, it -> it, (one, other) -> one, LinkedHashMap::new));
    }

    private static List<String> named(Map<String, Part> parts) {
        return parts.values().stream()
                .filter(it -> it.name() != null)
                .map(Part::id)
                .toList();
    }
}
