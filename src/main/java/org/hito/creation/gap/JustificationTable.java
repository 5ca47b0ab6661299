package org.hito.creation.gap;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.creation.check.CheckedGaps;
import org.hito.platform.RequestCache;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores which gaps each justification task asked about. */
@Component
class JustificationTable {

    private final JdbcClient jdbc;

    JustificationTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The gaps of a task never change, so a second call does nothing. */
    void add(UUID initiative, String task, CheckedGaps gaps) {
        jdbc.sql(
                        "INSERT INTO creation_justification (task, initiative, round, gaps) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING")
                .params(task, initiative, gaps.round(), gaps.keys().toArray(String[]::new))
                .update();
    }

    /** By task id. */
    Map<String, CheckedGaps> of(UUID initiative) {
        return RequestCache.read(new AskedIn(initiative), () -> {
            Map<String, CheckedGaps> asked = new HashMap<>();
            jdbc.sql("SELECT task, round, gaps FROM creation_justification WHERE initiative = ?")
                    .param(initiative)
                    .query(row -> {
                        List<String> keys =
                                List.of((String[]) row.getArray("gaps").getArray());
                        asked.put(row.getString("task"), new CheckedGaps(row.getInt("round"), keys));
                    });
            return asked;
        });
    }

    private record AskedIn(UUID initiative) {}
}
