package org.hito.demo;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.hito.demo.Storyline.NextStep;
import org.hito.platform.SystemTime;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores how far the demo seeding has progressed, in the same transaction as the data that it created. */
@Component
@Profile("demo")
class DemoStateTable {

    private static final String ALL = "all";

    private final JdbcClient jdbc;

    DemoStateTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    boolean isComplete() {
        return names("name = '" + ALL + "'").contains(ALL);
    }

    void close() {
        jdbc.sql("INSERT INTO demo_part (name, at) VALUES (?, ?)")
                .params(ALL, Timestamp.from(SystemTime.now()))
                .update();
    }

    /** Returns the parts that an earlier version created, each in a single step. */
    Set<String> legacyParts() {
        return names("step IS NULL");
    }

    private Set<String> names(String which) {
        return new HashSet<>(jdbc.sql("SELECT name FROM demo_part WHERE " + which)
                .query(String.class)
                .list());
    }

    /** Returns the position of each storyline by name, null for a finished one. Empty before the story starts. */
    Map<String, @Nullable NextStep> positions() {
        Map<String, @Nullable NextStep> positions = new HashMap<>();
        jdbc.sql("SELECT name, due, step, done FROM demo_part WHERE step IS NOT NULL")
                .query(row -> {
                    Timestamp due = row.getTimestamp("due");
                    positions.put(
                            row.getString("name"),
                            due == null ? null : new NextStep(due.toInstant(), row.getInt("step"), row.getInt("done")));
                });
        return positions;
    }

    /** Returns the time of the story's last action. */
    Instant last() {
        return jdbc.sql("SELECT coalesce(max(at), 'epoch') FROM demo_part WHERE step IS NOT NULL")
                .query(Timestamp.class)
                .single()
                .toInstant();
    }

    /** @param moved the new positions of these storylines at the given story time */
    void save(Map<String, @Nullable NextStep> moved, Instant at) {
        @Nullable Timestamp[] due = new Timestamp[moved.size()];
        Integer[] step = new Integer[moved.size()];
        Integer[] done = new Integer[moved.size()];
        int n = 0;
        for (NextStep it : moved.values()) {
            due[n] = it == null ? null : Timestamp.from(it.at());
            step[n] = it == null ? 0 : it.step();
            done[n] = it == null ? 0 : it.done();
            n++;
        }
        jdbc.sql("""
                        INSERT INTO demo_part (name, at, due, step, done)
                        SELECT name, ?, due, step, done FROM unnest(?::text[], ?::timestamptz[], ?::int[], ?::int[]) AS moved (name, due, step, done)
                        ON CONFLICT (name) DO UPDATE SET at = excluded.at, due = excluded.due, step = excluded.step, done = excluded.done
                        """)
                .params(Timestamp.from(at), moved.keySet().toArray(String[]::new), due, step, done)
                .update();
    }
}
