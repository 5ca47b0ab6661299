package org.hito.audit;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Selects the audit entries that record the edits of one record, by stream, event and id.
 *
 * @param values what an entry's data must contain, such as the record's id
 */
public record ChangeLog(AuditStream stream, List<String> events, List<String> values) {

    public static ChangeLog of(AuditStream stream, String... events) {
        return new ChangeLog(stream, List.of(events), List.of());
    }

    public static ChangeLog ofInitiative(UUID initiative, String... events) {
        return of(AuditStream.initiative(initiative), events);
    }

    public ChangeLog about(Object... ids) {
        return new ChangeLog(
                stream, events, Stream.of(ids).map(Object::toString).toList());
    }
}
