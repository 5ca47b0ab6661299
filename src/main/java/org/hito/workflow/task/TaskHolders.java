package org.hito.workflow.task;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.AsOfTime;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to who may do a task: its audience, the user who claimed it, and the user to whom it was reassigned. */
@Component
public class TaskHolders {

    private static final String FORMER_AUDIENCES = """
            SELECT DISTINCT t.task, key FROM unnest(?::text[]) AS t (task), unnest(coalesce(
              (SELECT f.keys FROM inbox_former_audience f WHERE f.task = t.task AND f.until > past_read() ORDER BY f.until LIMIT 1),
              ARRAY(SELECT a.key FROM inbox_audience a WHERE a.task = t.task))) AS key
            ORDER BY key
            """;

    private final JdbcClient jdbc;

    TaskHolders(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Returns the audience keys by task id. */
    public Map<String, List<String>> audiences(Collection<String> tasks) {
        Map<String, List<String>> keys = new HashMap<>();
        jdbc.sql(
                        AsOfTime.read() == null
                                ? "SELECT task, key FROM inbox_audience WHERE task = ANY (?) ORDER BY key"
                                : FORMER_AUDIENCES)
                .param(tasks.toArray(String[]::new))
                .query(row -> {
                    keys.computeIfAbsent(row.getString("task"), it -> new ArrayList<>())
                            .add(row.getString("key"));
                });
        return keys;
    }

    /** Returns those of the tasks whose audience matches these keys. */
    Set<String> addressedTo(Collection<String> tasks, Audience.PersonKeys personKeys) {
        return personKeys
                .bind(jdbc.sql("SELECT DISTINCT task FROM inbox_audience WHERE task = ANY (:tasks) AND "
                        + personKeys.to("key")))
                .param("tasks", tasks.toArray(String[]::new))
                .query(String.class)
                .set();
    }

    /** Returns false if the task is closed or another user has claimed it. */
    public boolean claim(String id, UUID person) {
        return jdbc.sql(
                                "UPDATE inbox_task SET assignee = :person WHERE id = :id AND state = 'OPEN' AND (assignee IS NULL OR assignee = :person)")
                        .param("person", person)
                        .param("id", id)
                        .update()
                == 1;
    }

    public boolean release(String id, UUID person) {
        return jdbc.sql("UPDATE inbox_task SET assignee = NULL WHERE id = ? AND state = 'OPEN' AND assignee = ?")
                        .params(id, person)
                        .update()
                == 1;
    }

    void release(UUID person) {
        jdbc.sql("UPDATE inbox_task SET assignee = NULL WHERE state = 'OPEN' AND assignee = ?")
                .param(person)
                .update();
    }

    void release(UUID person, UUID initiative) {
        jdbc.sql("UPDATE inbox_task SET assignee = NULL WHERE state = 'OPEN' AND assignee = ? AND initiative = ?")
                .params(person, initiative)
                .update();
    }

    void release(Collection<UUID> people, String audience) {
        jdbc.sql("""
                        UPDATE inbox_task SET assignee = NULL WHERE state = 'OPEN' AND assignee = ANY (?)
                          AND id IN (SELECT task FROM inbox_audience WHERE key = ?)
                        """).params(people.toArray(UUID[]::new), audience).update();
    }

    /** Replaces the task's audience and deletes its draft. */
    void changeAudience(String id, Collection<String> keys) {
        changeAudience(id, keys, Set.of(), false);
    }

    /**
     * @param remaining the people who keep their claim and their draft
     * @param shared whether one of them had the task before, so that the draft is theirs too
     */
    public void changeAudience(String id, Collection<String> keys, Set<UUID> remaining, boolean shared) {
        jdbc.sql("""
                        WITH before AS (DELETE FROM inbox_audience WHERE task = :task AND key <> ALL (:keys)),
                          remembered AS (INSERT INTO inbox_former_audience (task, keys)
                            VALUES (:task, ARRAY(SELECT key FROM inbox_audience WHERE task = :task)) ON CONFLICT DO NOTHING),
                          untaken AS (UPDATE inbox_task SET assignee = NULL WHERE id = :task AND assignee <> ALL (:remaining)),
                          undrafted AS (DELETE FROM inbox_draft WHERE task = :task AND NOT :shared AND saved_by <> ALL (:remaining))
                        INSERT INTO inbox_audience (task, key, due, process, project)
                        SELECT id, wanted, CASE WHEN state = 'OPEN' AND NOT held THEN due_order END,
                          CASE WHEN project IS NOT NULL THEN process END, project
                        FROM inbox_task, unnest(:keys::text[]) AS wanted WHERE id = :task
                        ON CONFLICT DO NOTHING
                        """)
                .param("task", id)
                .param("remaining", remaining.toArray(UUID[]::new))
                .param("shared", shared)
                .param("keys", keys.toArray(String[]::new))
                .update();
    }

    void changeOwner(String businessKey, UUID from, UUID to) {
        jdbc.sql("""
                        WITH open AS (SELECT id FROM inbox_task WHERE state = 'OPEN' AND business_key = :key),
                          untaken AS (UPDATE inbox_task SET assignee = NULL WHERE id IN (SELECT id FROM open) AND assignee = :from)
                        UPDATE inbox_audience SET key = :after WHERE key = :before AND task IN (SELECT id FROM open)
                        """)
                .param("key", businessKey)
                .param("from", from)
                .param("before", Audience.key(Audience.OWNER, from))
                .param("after", Audience.key(Audience.OWNER, to))
                .update();
    }

    public void reassignTo(String id, UUID person) {
        jdbc.sql("UPDATE inbox_task SET reassigned_to = ? WHERE id = ?")
                .params(person, id)
                .update();
    }

    public Optional<UUID> reassignedTo(String id) {
        return jdbc.sql("SELECT reassigned_to FROM inbox_task WHERE id = ? AND reassigned_to IS NOT NULL")
                .param(id)
                .query(UUID.class)
                .optional();
    }

    public void markPerMember(String id) {
        jdbc.sql("UPDATE inbox_task SET per_member = true WHERE id = ?")
                .param(id)
                .update();
    }

    /** Those who hold or have done another member's task in the same run of this step. */
    public Set<UUID> otherMembers(String id) {
        return jdbc.sql("""
        SELECT coalesce(other.done_by, other.reassigned_to) FROM inbox_task t
        JOIN inbox_task other ON other.business_key = t.business_key AND other.element = t.element AND other.id <> t.id
        WHERE t.id = ? AND t.per_member AND (other.state = 'OPEN' OR other.done_at > t.created)
          AND coalesce(other.done_by, other.reassigned_to) IS NOT NULL
        """).param(id).query(UUID.class).set();
    }
}
