package org.hito.audit;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record that was found to differ from the audit log. The alarm stays when the record is put back.
 *
 * @param key identifies the record; it has a new alarm if it differs again later
 * @param path the page that shows the record, or null if it was deleted
 * @param day the earlier day whose state differed, or null for the current state
 * @param differences as they were found; only auditors may read their values
 * @param resolvedAt when a check found the record right again, or null while it differs
 */
public record RecordAlarm(
        String key,
        String kind,
        String stream,
        @Nullable String path,
        @Nullable LocalDate day,
        List<Difference> differences,
        Instant foundAt,
        @Nullable Instant resolvedAt) {

    public boolean isOpen() {
        return resolvedAt == null;
    }

    RecordAlarm resolved(Instant at) {
        return new RecordAlarm(key, kind, stream, path, day, differences, foundAt, at);
    }
}
