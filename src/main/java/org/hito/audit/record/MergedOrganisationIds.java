package org.hito.audit.record;

import java.util.HashMap;
import java.util.Map;
import org.hito.audit.Comparison.Reading;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Maps the id of an organisation that was merged into another one to that other one's id, so that the tamper check
 * accepts the change. It reads the merges from the audit log, because a table could be forged to match.
 */
public final class MergedOrganisationIds implements Reading {

    private final JdbcClient jdbc;
    private @Nullable Map<String, String> merged;

    public MergedOrganisationIds(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    @Override
    public @Nullable Object of(String event, @Nullable Object organisation) {
        if (organisation == null) {
            return null;
        }
        if (merged == null) {
            merged = merged();
        }
        return merged.getOrDefault(organisation.toString(), organisation.toString());
    }

    private Map<String, String> merged() {
        Map<String, String> survivors = new HashMap<>();
        jdbc.sql("""
                        SELECT d ->> 'merged' AS merged, d ->> 'organisation' AS survivor
                        FROM audit_entry e JOIN audit_value v USING (stream, seq) CROSS JOIN LATERAL audit_readable(v.data) d
                        WHERE e.stream = 'system' AND e.event = 'actor.organisations-merged' ORDER BY e.seq
                        """).query(row -> {
            String one = row.getString("merged");
            String survivor = row.getString("survivor");
            survivors.replaceAll((id, into) -> into.equals(one) ? survivor : into);
            survivors.put(one, survivor);
        });
        return survivors;
    }
}
