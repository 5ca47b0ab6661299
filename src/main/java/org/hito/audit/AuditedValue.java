package org.hito.audit;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A stored value of a record, with the location of the same value in the audit log.
 *
 * @param kind its label is {@code audit.record.<kind>}
 * @param ids the record's identifiers, by field of the entry
 * @param value the table's value as canonical JSON, spelled as in the entry if both agree; null if there is none
 * @param seq the number of the entry in its stream, or 0 if the record has none
 * @param at the path within the entry, such as {@code data/vote}
 * @param differs both values, or null if they are equal
 */
public record AuditedValue(
        String kind,
        Map<String, String> ids,
        String field,
        @Nullable String value,
        String stream,
        long seq,
        String at,
        @Nullable Difference differs) {}
