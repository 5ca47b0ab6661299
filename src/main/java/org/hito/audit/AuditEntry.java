package org.hito.audit;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event to write to the audit log.
 *
 * @param stream the stream that it belongs to
 * @param event {@code module.past-tense}; its message is {@code trail.<event>} in i18n, with the keys of {@code data} as
 *     placeholders
 * @param data values as JSON types (text, numbers, booleans, lists, maps, null): ids, before and after values, reasons
 * @param reference the form or model with its version, or null
 * @param evidence the SHA-256 (hex) of evidence files by document id
 */
public record AuditEntry(
        AuditStream stream,
        String event,
        Map<String, @Nullable Object> data,
        @Nullable String reference,
        Map<String, String> evidence) {

    public static AuditEntry of(AuditStream stream, String event) {
        return new AuditEntry(stream, event, Map.of(), null, Map.of());
    }

    public AuditEntry with(String key, @Nullable Object value) {
        Map<String, @Nullable Object> more = new LinkedHashMap<>(data);
        more.put(key, value);
        return new AuditEntry(stream, event, more, reference, evidence);
    }

    /** Adds a changed value, as {@code before} and {@code after} under its name. */
    public AuditEntry changed(String what, @Nullable Object before, @Nullable Object after) {
        Map<String, @Nullable Object> pair = new LinkedHashMap<>();
        pair.put("before", before);
        pair.put("after", after);
        return with(what, pair);
    }

    public AuditEntry reference(@Nullable String formOrModelWithVersion) {
        return new AuditEntry(stream, event, data, formOrModelWithVersion, evidence);
    }

    public AuditEntry evidence(Map<String, String> sha256ByDocument) {
        return new AuditEntry(stream, event, data, reference, sha256ByDocument);
    }
}
