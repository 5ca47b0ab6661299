package org.hito.creation.gap;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The answers of a justification, in which each row belongs to the key of its gap. */
final class Measures {

    static final String ROWS = "gaps";
    static final Measures NONE = new Measures(JsonNodeFactory.instance.objectNode(), Map.of());

    private final ObjectNode answers;
    private final Map<String, ObjectNode> byGap;

    private Measures(ObjectNode answers, Map<String, ObjectNode> byGap) {
        this.answers = answers;
        this.byGap = byGap;
    }

    /**
     * Adds later answers. A row without a measure replaces nothing.
     *
     * @param gaps the keys of their rows
     */
    Measures with(List<String> gaps, ObjectNode later) {
        Map<String, ObjectNode> rows = new HashMap<>(byGap);
        for (int i = 0; i < gaps.size(); i++) {
            if (later.path(ROWS).path(i) instanceof ObjectNode row
                    && !row.path("measure").asString("").isBlank()) {
                rows.put(gaps.get(i), row);
            }
        }
        return new Measures(answers.deepCopy().setAll(later), rows);
    }

    boolean covers(String gap) {
        return byGap.containsKey(gap);
    }

    List<String> notCovering(List<String> gaps) {
        return gaps.stream().filter(it -> !covers(it)).toList();
    }

    /** The answers with one row for each of these gaps. The row of a gap without a measure is empty. */
    ObjectNode answersFor(List<String> gaps) {
        ObjectNode result = answers.deepCopy();
        ArrayNode rows = result.putArray(ROWS);
        gaps.forEach(it -> rows.add(byGap.getOrDefault(it, result.objectNode()).deepCopy()));
        return result;
    }
}
