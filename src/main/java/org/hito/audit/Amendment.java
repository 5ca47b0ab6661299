package org.hito.audit;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The audit entry of a correction or an annulment, as read by the tamper check that compares tables with the audit log.
 *
 * @param reading converts a logged value to what the table holds today
 */
record Amendment(Amendable type, String event, Map<String, @Nullable Object> data, Comparison.Reading reading) {

    boolean annuls() {
        return event.equals(type.annulled());
    }

    String record() {
        return String.valueOf(data.get(Amendable.RECORD));
    }

    boolean has(String field) {
        return data.containsKey(Amendable.key(field));
    }

    boolean changes(String field) {
        return logged(field) instanceof Map<?, ?> pair && pair.containsKey("before") && pair.containsKey("after");
    }

    /** The value that the field had until this entry, whether it changed or not. */
    @Nullable
    Object before(String field) {
        return reading.of(event, side(field, "before"));
    }

    @Nullable
    Object after(String field) {
        return side(field, "after");
    }

    private @Nullable Object side(String field, String side) {
        return changes(field) && logged(field) instanceof Map<?, ?> pair ? pair.get(side) : logged(field);
    }

    private @Nullable Object logged(String field) {
        return data.get(Amendable.key(field));
    }
}
