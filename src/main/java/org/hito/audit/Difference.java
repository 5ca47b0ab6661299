package org.hito.audit;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;

/**
 * A value that differs between its table and the audit log.
 *
 * @param kind its label is {@code audit.record.<kind>}
 * @param ids the record's identifiers, by field of the entry
 * @param field the entry's field with the value
 * @param trail the value in the audit log, or null if there is none
 * @param table the current value in the table, or null if there is none
 * @param seq the number of the entry in its stream, or 0 if there is none
 * @param path the page that shows the record, or null if the record was deleted
 */
public record Difference(
        String kind,
        Map<String, String> ids,
        String field,
        @Nullable String trail,
        @Nullable String table,
        String stream,
        long seq,
        @Nullable String path) {

    public static final String PROCESS_INSTANCE = "process-instance";
    public static final String PROCESS_STEP = "process-step";

    /** The kinds of the engine's history. Their ids name the model, the element of a step, and the initiative if there is one. */
    public static final Set<String> PROCESS_KINDS = Set.of(PROCESS_INSTANCE, PROCESS_STEP);

    public static final String MODEL = "model";
    public static final String ELEMENT = "element";
    public static final String INITIATIVE = "initiative";

    /** A step can be logged in another stream than that of its initiative; it concerns both. */
    public boolean concerns(AuditStream history) {
        return stream.equals(history.name())
                || PROCESS_KINDS.contains(kind) && history.name().equals(INITIATIVE + ":" + ids.get(INITIATIVE));
    }

    /** The id of the record whose own page shows this difference. */
    public Optional<UUID> subject() {
        return path == null ? Optional.empty() : Ids.find(path.substring(path.lastIndexOf('/') + 1));
    }
}
