package org.hito.integration.event;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.PublishedEvents;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * An event for the integration feed, derived from an audit entry, before it gets its position in the feed.
 *
 * @param id derived from the entry, so it is the same if a restored backup publishes the entry again
 * @param record the first of the declared ids, which decides who may read the event
 */
record NewEvent(
        UUID id,
        String type,
        Instant at,
        @Nullable UUID initiative,
        @Nullable UUID record,
        Map<String, String> ids,
        String path) {

    static List<NewEvent> all(HistoryEntry entry, List<PublishedEvents> declarations) {
        return declarations.stream()
                .flatMap(declaration -> declaration.sources().stream()
                        .filter(source -> source.matches(entry))
                        .map(source -> of(entry, declaration, source.type())))
                .toList();
    }

    private static NewEvent of(HistoryEntry entry, PublishedEvents declaration, String type) {
        Map<String, @Nullable Object> data = Objects.requireNonNullElse(entry.data(), Map.of());
        Map<String, String> ids = new LinkedHashMap<>();
        for (String declared : declaration.ids()) {
            String[] nameAndField = declared.split("=", 2);
            Object value = data.get(nameAndField[nameAndField.length - 1]);
            if (value != null) {
                ids.put(nameAndField[0], value.toString());
            }
        }
        UUID record = ids.values().stream().findFirst().flatMap(Ids::find).orElse(null);
        UUID initiative = new AuditStream(entry.stream()).initiative().orElse(null);
        if (initiative != null) {
            ids.put("initiative", initiative.toString());
        }
        // An id that is missing from a damaged entry must not block the events behind it.
        String path = UriComponentsBuilder.fromPath(declaration.path())
                .build()
                .expand(name -> ids.getOrDefault(name, ""))
                .toUriString();
        UUID id = UUID.nameUUIDFromBytes((entry.hash() + type).getBytes(StandardCharsets.UTF_8));
        return new NewEvent(id, type, entry.at(), initiative, record, ids, path);
    }
}
