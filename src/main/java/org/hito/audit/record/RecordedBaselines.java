package org.hito.audit.record;

import java.util.Set;
import org.hito.audit.LogAuditEvents;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Reads which {@link Baseline baselines} (one-time backfills of missing audit entries) have already run. The audit log
 * stores this, because anyone who could edit a table could make one run again.
 */
@Component
public class RecordedBaselines {

    private final JdbcClient jdbc;

    RecordedBaselines(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Their names. A backup from before an upgrade lacks the newer ones, and so does an earlier day that is being read. */
    public Set<String> names() {
        return jdbc.sql("""
                        SELECT jsonb_array_elements_text(d -> 'baselines')
                        FROM audit_entry e JOIN audit_value v USING (stream, seq) CROSS JOIN LATERAL audit_readable(v.data) d
                        WHERE e.stream = 'system' AND e.event = ? AND jsonb_typeof(d -> 'baselines') = 'array'
                        """)
                .param(LogAuditEvents.BASELINE_RECORDED)
                .query(String.class)
                .set();
    }
}
