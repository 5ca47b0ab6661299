package org.hito.form;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@link RowIds} of all lists in a form's answers, as they are stored beside them.
 *
 * @param byList in the order of the rows, by the list's path with a leading dot. A row without an id has an empty one
 * @param sources of submitted answers; null if the form has none, or they were not stored
 */
public record ListIds(
        Map<String, List<String>> byList, @Nullable SourceValues sources) {

    public static final String DESCRIPTION =
            "The ids of the rows in `data`, in their order, by list. Send one as `_id` in its row to rename that row";

    public static final ListIds NONE = new ListIds(Map.of());

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    public ListIds(Map<String, List<String>> byList) {
        this(byList, null);
    }

    /** The ids that the rows of these answers hold. */
    public static ListIds of(ObjectNode answers) {
        Map<String, List<String>> ids = new TreeMap<>();
        lists(answers).forEach((path, rows) -> {
            if (rows.stream().anyMatch(it -> it.has(RowIds.KEY))) {
                ids.put(path, rows.stream().map(RowIds::of).toList());
            }
        });
        return new ListIds(ids);
    }

    /** @param stored what {@link #stored()} returned */
    public static ListIds parse(@Nullable String stored) {
        return stored == null ? NONE : JSON.readValue(stored, ListIds.class);
    }

    /** The id of a row in the list with this path; empty unless the source values know the row as a carried one. */
    public String ofCarried(String list, int row) {
        List<String> ids = byList.getOrDefault("." + list, List.of());
        String id = row < ids.size() ? ids.get(row) : "";
        return sources == null
                        || sources.lists().getOrDefault(list, List.of()).stream()
                                .anyMatch(it -> it.row().equals(id))
                ? id
                : "";
    }

    /** By the list's path, as the API returns them. */
    public Map<String, List<String>> byPath() {
        Map<String, List<String>> ids = new TreeMap<>();
        byList.forEach((path, rows) -> ids.put(path.substring(1), rows));
        return ids;
    }

    /** Null if there is nothing to store. */
    public @Nullable String stored() {
        return byList.isEmpty() && sources == null ? null : JSON.writeValueAsString(this);
    }

    /** Returns a copy of the answers whose rows have these ids, unless they have one or their list has another length. */
    public ObjectNode applyTo(ObjectNode answers) {
        ObjectNode copy = answers.deepCopy();
        lists(copy).forEach((path, rows) -> {
            List<String> ids = byList.getOrDefault(path, List.of());
            for (int i = 0; ids.size() == rows.size() && i < rows.size(); i++) {
                if (!ids.get(i).isEmpty()) {
                    rows.get(i).putIfAbsent(RowIds.KEY, copy.stringNode(ids.get(i)));
                }
            }
        });
        return copy;
    }

    /** Like {@link #applyTo}. A row that no page has written gets an id from its content, so that every reader finds the same. */
    public ObjectNode identify(ObjectNode answers) {
        ObjectNode copy = applyTo(answers);
        lists(copy).values().forEach(rows -> RowIds.identify(rows, ObjectNode::toString));
        return copy;
    }

    private static Map<String, List<ObjectNode>> lists(ObjectNode answers) {
        Map<String, List<ObjectNode>> lists = new HashMap<>();
        collect(answers, "", lists);
        return lists;
    }

    private static void collect(JsonNode node, String path, Map<String, List<ObjectNode>> lists) {
        if (node.path(0).isObject()) {
            lists.put(path, RowIds.rows(node));
        }
        node.properties().forEach(it -> collect(it.getValue(), path + "." + it.getKey(), lists));
    }
}
