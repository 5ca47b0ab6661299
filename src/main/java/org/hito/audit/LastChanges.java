package org.hito.audit;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds who last edited a record. The caller has checked that the user may read the record. */
@Component
public class LastChanges {

    public record LastChange(String by, Instant at) {}

    private record Entry(@Nullable UUID actor, Instant at) {}

    private final JdbcClient jdbc;
    private final ObjectProvider<PeopleNames> people;

    LastChanges(JdbcClient jdbc, ObjectProvider<PeopleNames> people) {
        this.jdbc = jdbc;
        this.people = people;
    }

    /** Empty if no edit is logged, or if the last one was not made by a user. */
    public Optional<LastChange> of(ChangeLog log) {
        return jdbc.sql("""
                        SELECT e.actor, e.at FROM audit_entry e JOIN audit_value v USING (stream, seq)
                        WHERE e.stream = :stream AND e.event = ANY (:events)
                          AND ARRAY(SELECT value FROM jsonb_each_text(audit_readable(v.data)::jsonb)) @> CAST(:values AS text[])
                        ORDER BY e.seq DESC LIMIT 1
                        """)
                .param("stream", log.stream().name())
                .param("events", log.events().toArray(String[]::new))
                .param("values", log.values().toArray(String[]::new))
                .query((row, n) -> new Entry(
                        row.getObject(1, UUID.class), row.getTimestamp(2).toInstant()))
                .optional()
                .flatMap(entry -> Optional.ofNullable(entry.actor())
                        .map(id -> people.getObject().names(Set.of(id)).get(id))
                        .map(name -> new LastChange(name.displayName(), entry.at())));
    }
}
