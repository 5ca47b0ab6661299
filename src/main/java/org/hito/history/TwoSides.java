package org.hito.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Changes that an entry keeps under two keys, or beside a name that no longer holds, as one change each. */
final class TwoSides {

    private static final String BEFORE = "before";
    private static final String AFTER = "after";
    private static final String NAME = "name";
    private static final String DISPLAY_NAME = "displayName";

    /** By event, under which key stands what there was before, and under which what there is since. */
    private static final Map<String, Map<String, String>> KEYS = Map.of(
            "actor.renamed", Map.of("earlier", NAME),
            "business.commitment-kept", Map.of("was", "became"),
            "business.commitment-partly-kept", Map.of("was", "became"),
            "business.commitment-not-kept", Map.of("was", "became"),
            "council.session-moved", Map.of("from", "planned"),
            "initiative.earlier-launch-corrected", Map.of("was", "launchedOn"),
            "initiative.earlier-milestone-corrected", Map.of("was", "decided", "wasDecidedBy", "decidedBy"),
            "initiative.standing-corrected", Map.of("standingBefore", "standing"),
            "project.group-changed", Map.of("was", "theme"),
            "results.measurement-corrected", Map.of("was", "value", BEFORE, "day"));

    private TwoSides() {}

    /** The same data, with both sides of each change under the key of what there is since. */
    static Map<String, @Nullable Object> joined(String event, Map<String, @Nullable Object> data) {
        Map<String, @Nullable Object> joined = new HashMap<>(data);
        KEYS.getOrDefault(event, Map.of()).forEach((before, after) -> {
            // one side may be hidden from the reader
            if (data.containsKey(before) && data.containsKey(after)) {
                joined.remove(before);
                join(joined, after, data.get(before), data.get(after));
            }
        });
        if (data.get(BEFORE) instanceof Map<?, ?> before && data.get(AFTER) instanceof Map<?, ?> after) {
            joined.remove(BEFORE);
            joined.remove(AFTER);
            after.forEach((key, now) -> join(joined, String.valueOf(key), before.get(key), now));
        }
        if (data.get(DISPLAY_NAME) instanceof Map<?, ?> renamed) {
            // the entry names the person as everybody knew them until then
            joined.remove(DISPLAY_NAME);
            joined.put(NAME, renamed);
        }
        return joined;
    }

    private static void join(
            Map<String, @Nullable Object> joined, String key, @Nullable Object before, @Nullable Object after) {
        // what has parts is read as it stands; of the rest its reader learns that it is the same as before
        if (Objects.equals(before, after) && (after == null || after instanceof Map || after instanceof List)) {
            joined.put(key, after);
            return;
        }
        Map<String, @Nullable Object> sides = new HashMap<>();
        sides.put(BEFORE, before);
        sides.put(AFTER, after);
        joined.put(key, sides);
    }
}
