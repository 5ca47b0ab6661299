package org.hito.creation.phase;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.TaskSubjects;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores the milestones that went back to the council because a condition of their approval was not met in time, keyed by
 * that condition.
 */
@Component
public class ReopenedMilestones implements TaskSubjects {

    private static final Rows<Reopening> ROW = Rows.of(Reopening.class);

    private final JdbcClient jdbc;

    ReopenedMilestones(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public void add(Reopening reopening, Instant now) {
        jdbc.sql("""
                        INSERT INTO creation_reopening (condition, initiative, phase, text, due, opened_at)
                        VALUES (?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        reopening.condition(),
                        reopening.initiative(),
                        reopening.phase().name(),
                        reopening.text(),
                        reopening.due(),
                        Timestamp.from(now))
                .update();
    }

    public Reopening get(UUID condition) {
        return jdbc.sql("SELECT * FROM creation_reopening WHERE condition = ?")
                .param(condition)
                .query(ROW)
                .single();
    }

    @Override
    public Set<String> processes() {
        return Set.of(PhaseModels.REOPENING);
    }

    /** The condition that lapsed. */
    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return businessKeys.stream()
                .collect(Collectors.toMap(
                        Function.identity(), it -> get(UUID.fromString(it)).text()));
    }

    public Optional<Reopening> ofItem(UUID item) {
        return jdbc.sql("SELECT * FROM creation_reopening WHERE item = ?")
                .param(item)
                .query(ROW)
                .optional();
    }

    /** Those that are not decided, in a fixed order. */
    public List<Reopening> open(UUID initiative) {
        return jdbc.sql("SELECT * FROM creation_reopening WHERE initiative = ? AND ended_at IS NULL ORDER BY condition")
                .param(initiative)
                .query(ROW)
                .list();
    }

    public void asked(UUID condition, UUID item) {
        jdbc.sql("UPDATE creation_reopening SET item = ? WHERE condition = ?")
                .params(item, condition)
                .update();
    }

    public void answered(UUID condition, String answer) {
        jdbc.sql("UPDATE creation_reopening SET answer = ? WHERE condition = ?")
                .params(answer, condition)
                .update();
    }

    public void ended(UUID condition, Instant now) {
        jdbc.sql("UPDATE creation_reopening SET ended_at = ? WHERE condition = ?")
                .params(Timestamp.from(now), condition)
                .update();
    }
}
