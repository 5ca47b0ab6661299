package org.hito.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.audit.SharedAuditEvents;
import org.hito.council.CouncilAuditEvents;
import org.hito.project.ProjectAuditEvents;
import org.jspecify.annotations.Nullable;

/** Pairs the old and new values that an audit entry stores under separate keys, so that each shows as one change. */
final class BeforeAfterPairs {

    private static final String BEFORE = "before";
    private static final String AFTER = "after";
    private static final String NAME = "name";
    private static final String DISPLAY_NAME = "displayName";

    /** By event, the key of each old value and the key of its new value. */
    private static final Map<String, Map<String, String>> KEYS = Map.of(
            SharedAuditEvents.ORGANISATION_RENAMED, Map.of("earlier", NAME),
            SharedAuditEvents.COMMITMENT_KEPT, Map.of("was", "became"),
            SharedAuditEvents.COMMITMENT_PARTLY_KEPT, Map.of("was", "became"),
            SharedAuditEvents.COMMITMENT_NOT_KEPT, Map.of("was", "became"),
            CouncilAuditEvents.SESSION_MOVED, Map.of("from", "planned"),
            SharedAuditEvents.INITIATIVE_EARLIER_LAUNCH_CORRECTED, Map.of("was", "launchedOn"),
            SharedAuditEvents.INITIATIVE_EARLIER_MILESTONE_CORRECTED,
                    Map.of("was", "decided", "wasDecidedBy", "decidedBy"),
            SharedAuditEvents.INITIATIVE_STANDING_CORRECTED, Map.of("standingBefore", "standing"),
            ProjectAuditEvents.GROUP_CHANGED, Map.of("was", "theme"),
            SharedAuditEvents.RESULTS_MEASUREMENT_CORRECTED, Map.of("was", "value", BEFORE, "day"));

    private BeforeAfterPairs() {}

    /** Returns the data with both values of each change under the key of the new one. */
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
            // the entry's name is the person's name before the change
            joined.remove(DISPLAY_NAME);
            joined.put(NAME, renamed);
        }
        return joined;
    }

    private static void join(
            Map<String, @Nullable Object> joined, String key, @Nullable Object before, @Nullable Object after) {
        // an unchanged map or list is shown once; any other value is shown as unchanged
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
