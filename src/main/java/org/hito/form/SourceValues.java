package org.hito.form;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the sources of a form said when its answers last followed them. It is stored beside the answers, and tells what a person
 * typed from what was only carried. A field that is absent has unknown source values.
 *
 * @param lists by the path of the list, in the order of the source
 * @param values the single prefilled answers by key; a null node if the source had none
 * @param ordered the paths of the lists whose rows somebody has ordered
 */
public record SourceValues(Map<String, List<Origin>> lists, Map<String, JsonNode> values, Set<String> ordered) {

    public static final SourceValues UNKNOWN = new SourceValues(Map.of(), Map.of(), Set.of());

    /**
     * A source row that the list has taken. If the list has no such row any more, it was removed on purpose, or has left.
     *
     * @param row the id of the list's row, which is another if a person typed the row
     * @param values with the list's keys, and the id of the source row
     * @param initial whether the list takes the row without being asked
     */
    public record Origin(String row, String source, ObjectNode values, boolean initial, State state) {

        public Origin in(State other) {
            return new Origin(row, source, values, initial, other);
        }
    }

    public enum State {
        FOLLOWING,
        /** The row left the list, because its source lost it. */
        LEFT,
        /** A person kept the row, although its source lost it. */
        KEPT,
        /** The list lacks the row, and nobody knows whether on purpose. */
        OFFERED
    }

    /** Returns a copy that has the other's values for the fields with these paths. */
    public SourceValues with(SourceValues other, Predicate<String> paths) {
        Set<String> all = new HashSet<>(ordered);
        all.removeIf(paths);
        other.ordered.stream().filter(paths).forEach(all::add);
        return new SourceValues(replace(lists, other.lists, paths), replace(values, other.values, paths), all);
    }

    private static <T> Map<String, T> replace(Map<String, T> own, Map<String, T> other, Predicate<String> paths) {
        Map<String, T> all = new HashMap<>(own);
        all.keySet().removeIf(paths);
        other.keySet().stream().filter(paths).forEach(it -> all.put(it, other.get(it)));
        return all;
    }
}
