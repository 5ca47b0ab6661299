package org.hito.bench;

import java.sql.Connection;
import java.time.LocalDate;
import java.util.Map;
import org.hito.audit.AuditStream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Fills a list for a benchmark by copying one table row, with its audit entry, many times. The copies have their own
 * ids and dates spread over ten years. Their audit entries are not chained or signed, which pages do not check.
 */
final class RecordCopies {

    /** Each copy has its number in place of this text. */
    static final String SERIAL = "SERIAL";

    /** The JSON text of copy {@code n}. Ascending ids keep rows in the order of their entries, as real ones are. */
    private static final String COPY = """
            replace(replace(replace(%s, :id, lpad(to_hex(n), 8, '0') || substr(:id, 9)), :serial, n::text),
              to_json(:day::date)::text, to_json(:day::date - n %% 3650)::text)
            """;

    private static final String ROWS = """
            INSERT INTO %1$s SELECT copy.* FROM %1$s it, generate_series(1, :copies) n,
              jsonb_populate_record(NULL::%1$s, (%2$s)::jsonb) copy
            WHERE it.id = :id::uuid
            """;

    private static final String ENTRIES = """
            WITH original AS (
              SELECT e.*, v.salt, v.data, s.seq AS last
              FROM audit_entry e JOIN audit_value v USING (stream, seq) JOIN audit_stream s ON s.name = e.stream
              WHERE e.stream = :stream AND strpos(v.data, :id) > 0 ORDER BY e.seq LIMIT 1),
            entries AS (
              INSERT INTO audit_entry (stream, seq, at, actor_kind, actor, event, leaf, prev, hash)
              SELECT stream, last + n, at, actor_kind, actor, event, leaf, prev, sha256(hash || int4send(n))
              FROM original, generate_series(1, :copies) n),
            head AS (UPDATE audit_stream SET seq = seq + :copies WHERE name = :stream)
            INSERT INTO audit_value (stream, seq, salt, data)
            SELECT stream, last + n, salt, %s FROM original, generate_series(1, :copies) n
            """.formatted(COPY.formatted("data"));

    private final JdbcClient jdbc;
    private final AuditStream stream;
    private final LocalDate day;

    /** @param day the date of the original */
    RecordCopies(Connection superuser, AuditStream stream, LocalDate day) {
        this.jdbc = JdbcClient.create(new SingleConnectionDataSource(superuser, true));
        this.stream = stream;
        this.day = day;
    }

    void add(String table, String id, int copies) {
        Map<String, Object> parameters =
                Map.of("id", id, "serial", SERIAL, "day", day, "copies", copies, "stream", stream.name());
        jdbc.sql("SET session_replication_role = replica").update();
        jdbc.sql(ROWS.formatted(table, COPY.formatted("to_jsonb(it)::text")))
                .params(parameters)
                .update();
        jdbc.sql(ENTRIES).params(parameters).update();
        jdbc.sql("VACUUM ANALYZE").update();
    }
}
