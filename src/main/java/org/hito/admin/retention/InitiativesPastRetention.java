package org.hito.admin.retention;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.hito.identity.erasure.ErasablePeople.DueForErasure;
import org.hito.identity.erasure.RetentionPeriod;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds closed initiatives that have been inactive for longer than the legal retention period. */
@Component
class InitiativesPastRetention {

    private final JdbcClient jdbc;

    InitiativesPastRetention(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    List<DueForErasure> due(Instant now) {
        int years = Objects.requireNonNull(RetentionPeriod.WORK.years());
        return jdbc.sql("""
                        SELECT i.id, i.name, e.at AS since FROM initiative_view i
                          JOIN audit_stream s ON s.name = 'initiative:' || i.id JOIN audit_entry e ON e.stream = s.name AND e.seq = s.seq
                        WHERE i.status = 'CLOSED' AND e.at < ? ORDER BY since, i.id
                        """)
                .param(Timestamp.from(
                        now.atOffset(ZoneOffset.UTC).minusYears(years).toInstant()))
                .query((row, n) -> new DueForErasure(
                        RetentionPeriod.WORK,
                        row.getString("name"),
                        row.getTimestamp("since").toInstant(),
                        "/initiatives/" + row.getString("id")))
                .list();
    }
}
