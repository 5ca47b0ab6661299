package org.hito.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The audit log's and the table's version of a value, reduced to the parts that differ. */
record DifferentParts(@Nullable Object trail, @Nullable Object table) {

    static DifferentParts of(@Nullable Object trail, @Nullable Object table) {
        if (trail instanceof Map<?, ?> one && table instanceof Map<?, ?> other) {
            return of(one, other);
        }
        if (trail instanceof List<?> one && table instanceof List<?> other && one.size() == other.size()) {
            return of(one, other);
        }
        return new DifferentParts(trail, table);
    }

    private static DifferentParts of(Map<?, ?> trail, Map<?, ?> table) {
        Set<Object> keys = new LinkedHashSet<>(trail.keySet());
        keys.addAll(table.keySet());
        Map<Object, @Nullable Object> told = new LinkedHashMap<>();
        Map<Object, @Nullable Object> kept = new LinkedHashMap<>();
        for (Object key : keys) {
            if (!Objects.equals(trail.get(key), table.get(key))) {
                DifferentParts parts = of(trail.get(key), table.get(key));
                told.put(key, parts.trail);
                kept.put(key, parts.table);
            }
        }
        return new DifferentParts(told, kept);
    }

    /** Rows stay whole, because their equal parts identify them. */
    private static DifferentParts of(List<?> trail, List<?> table) {
        List<@Nullable Object> told = new ArrayList<>();
        List<@Nullable Object> kept = new ArrayList<>();
        for (int i = 0; i < trail.size(); i++) {
            if (!Objects.equals(trail.get(i), table.get(i))) {
                told.add(trail.get(i));
                kept.add(table.get(i));
            }
        }
        return new DifferentParts(told, kept);
    }
}
