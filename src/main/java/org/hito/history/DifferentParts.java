package org.hito.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A value as the audit log recorded it and as the database table now has it, both reduced to the parts that differ. */
record DifferentParts(@Nullable Object trail, @Nullable Object table) {

    static DifferentParts of(@Nullable Object logged, @Nullable Object table) {
        if (logged instanceof Map<?, ?> one && table instanceof Map<?, ?> other) {
            return of(one, other);
        }
        if (logged instanceof List<?> one && table instanceof List<?> other && one.size() == other.size()) {
            return of(one, other);
        }
        return new DifferentParts(logged, table);
    }

    private static DifferentParts of(Map<?, ?> logged, Map<?, ?> table) {
        Set<Object> keys = new LinkedHashSet<>(logged.keySet());
        keys.addAll(table.keySet());
        Map<Object, @Nullable Object> loggedParts = new LinkedHashMap<>();
        Map<Object, @Nullable Object> kept = new LinkedHashMap<>();
        for (Object key : keys) {
            if (!Objects.equals(logged.get(key), table.get(key))) {
                DifferentParts parts = of(logged.get(key), table.get(key));
                loggedParts.put(key, parts.trail);
                kept.put(key, parts.table);
            }
        }
        return new DifferentParts(loggedParts, kept);
    }

    /** Rows stay whole, because their equal parts identify them. */
    private static DifferentParts of(List<?> logged, List<?> table) {
        List<@Nullable Object> loggedParts = new ArrayList<>();
        List<@Nullable Object> kept = new ArrayList<>();
        for (int i = 0; i < logged.size(); i++) {
            if (!Objects.equals(logged.get(i), table.get(i))) {
                loggedParts.add(logged.get(i));
                kept.add(table.get(i));
            }
        }
        return new DifferentParts(loggedParts, kept);
    }
}
