package org.hito.audit;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.platform.RequestCache;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds who last edited a record. The caller has checked that the user may read the record. */
@Component
public class LastChanges {

    public record LastChange(String by, Instant at) {}

    private record Entry(@Nullable UUID actor, Instant at, List<String> values) {}

    private record Since(ChangeLog log, Instant since) {}

    private final JdbcClient jdbc;
    private final ObjectProvider<PeopleNames> people;

    LastChanges(JdbcClient jdbc, ObjectProvider<PeopleNames> people) {
        this.jdbc = jdbc;
        this.people = people;
    }

    /** Empty if no edit is logged, or if the last one was not made by a user. */
    public Optional<LastChange> of(ChangeLog log) {
        return first(entries(log, Instant.EPOCH, 1).stream());
    }

    /** The same for edits since a recent moment. A page that asks about several records of one stream reads the log once. */
    public Optional<LastChange> since(ChangeLog log, Instant since) {
        ChangeLog ofAllRecords = log.about();
        return first(
                RequestCache.read(new Since(ofAllRecords, since), () -> entries(ofAllRecords, since, Integer.MAX_VALUE))
                        .stream()
                        .filter(it -> it.values().containsAll(log.values())));
    }

    private List<Entry> entries(ChangeLog log, Instant since, int limit) {
        return jdbc.sql("""
                        SELECT e.actor, e.at, d.texts FROM audit_entry e JOIN audit_value v USING (stream, seq),
                          LATERAL (SELECT ARRAY(SELECT value FROM jsonb_each_text(audit_readable(v.data)::jsonb)) AS texts) d
                        WHERE e.stream = :stream AND e.event = ANY (:events) AND e.at >= :since
                          AND d.texts @> CAST(:values AS text[])
                        ORDER BY e.seq DESC LIMIT :rows
                        """)
                .param("since", Timestamp.from(since))
                .param("rows", limit)
                .param("stream", log.stream().name())
                .param("events", log.events().toArray(String[]::new))
                .param("values", log.values().toArray(String[]::new))
                .query((row, n) -> new Entry(
                        row.getObject(1, UUID.class), row.getTimestamp(2).toInstant(), Arrays.asList((String[])
                                row.getArray(3).getArray())))
                .list();
    }

    private Optional<LastChange> first(Stream<Entry> entries) {
        return entries.findFirst()
                .flatMap(entry -> Optional.ofNullable(entry.actor())
                        .map(id -> people.getObject().names(Set.of(id)).get(id))
                        .map(name -> new LastChange(name.displayName(), entry.at())));
    }
}
