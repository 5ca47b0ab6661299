package org.hito.audit.search;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Maintains the search index of the audit log. It is updated before each search and every hour, so that no search waits long. */
@Component
public class AuditSearchIndex {

    /** Inserts in time order, so that a search going back in time finds neighbouring entries on the same table page. */
    private static final String NEW = """
            WITH asked AS MATERIALIZED (
              SELECT s.name AS stream, coalesce(u.seq, 0) AS after, s.seq AS until
              FROM audit_stream s LEFT JOIN audit_word_until u ON u.stream = s.name WHERE s.seq > coalesce(u.seq, 0) ORDER BY s.name),
            taken AS (
              INSERT INTO audit_word (stream, seq, at, event, words, about)
              SELECT e.stream, e.seq, e.at, e.event, audit_words(v.data), audit_about(e.event, e.actor, e.stream, v.data)
              FROM asked JOIN audit_entry e ON e.stream = asked.stream AND e.seq > asked.after AND e.seq <= asked.until
              LEFT JOIN audit_value v ON v.stream = e.stream AND v.seq = e.seq
              ORDER BY e.at, e.stream, e.seq ON CONFLICT DO NOTHING)
            INSERT INTO audit_word_until AS u (stream, seq) SELECT stream, until FROM asked
            ON CONFLICT (stream) DO UPDATE SET seq = greatest(u.seq, excluded.seq)
            """;

    private final JdbcClient jdbc;

    AuditSearchIndex(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Indexes the entries written since the last run. */
    @Scheduled(initialDelayString = "1m", fixedDelayString = "1h")
    public void indexNewEntries() {
        jdbc.sql(NEW).update();
    }
}
