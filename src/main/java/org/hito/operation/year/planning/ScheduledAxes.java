package org.hito.operation.year.planning;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.hito.form.RowIds;
import org.hito.operation.plan.StrategicAxis;
import org.hito.platform.text.NameNormaliser;
import tools.jackson.databind.JsonNode;

/** Finds the strategic axis of a scheduled activity, in the priorities or else in the action plan of phase III. */
final class ScheduledAxes {

    private final List<Map.Entry<String, JsonNode>> sources;

    /** Both have the ids of their rows. */
    ScheduledAxes(JsonNode priorities, JsonNode plan) {
        sources = List.of(
                Map.entry("activity", priorities.path("priorities")), Map.entry("action", plan.path("actions")));
    }

    /** That of the row that it was carried from, or else of those with its name. Empty if there is none, or they disagree. */
    Optional<StrategicAxis> of(JsonNode activity) {
        String id = RowIds.of(activity);
        String name = name(activity, "activity");
        return first((key, row) -> !id.isEmpty() && RowIds.of(row).equals(id))
                .or(() -> first((key, row) -> name(row, key).equals(name)));
    }

    private Optional<StrategicAxis> first(BiPredicate<String, JsonNode> isSame) {
        return sources.stream()
                .map(source -> source.getValue()
                        .valueStream()
                        .filter(it -> isSame.test(source.getKey(), it))
                        .flatMap(it -> Stream.of(StrategicAxis.values())
                                .filter(axis ->
                                        axis.name().equals(it.path("axis").asString(""))))
                        .distinct()
                        .toList())
                .filter(it -> !it.isEmpty())
                .findFirst()
                .filter(it -> it.size() == 1)
                .map(it -> it.get(0));
    }

    private static String name(JsonNode row, String key) {
        return NameNormaliser.of(row.path(key).asString(""));
    }
}
