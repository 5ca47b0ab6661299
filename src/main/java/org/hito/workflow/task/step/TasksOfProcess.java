package org.hito.workflow.task.step;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Lists a process's tasks and who did them, for tracking its progress. The caller checks that the user may see the
 * initiative.
 */
@Component
public class TasksOfProcess {

    /**
     * A task that is open or done.
     *
     * @param assignee who has it now, or null
     * @param seat set for a ballot, which is read on the page of its round
     */
    public record TaskTrace(
            String id,
            String element,
            boolean open,
            @Nullable UUID seat,
            @Nullable UUID assignee,
            Instant created,
            @Nullable UUID doneBy,
            @Nullable Instant doneAt) {}

    private final JdbcClient jdbc;

    TasksOfProcess(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Tasks of an element, oldest first; cancelled ones are left out. */
    public List<TaskTrace> at(String processInstance, String element) {
        return jdbc.sql("""
                        SELECT id, element, state = 'OPEN' AS open, seat, assignee, created, done_by, done_at FROM inbox_task
                        WHERE process_instance = ? AND element = ? AND state <> 'CANCELLED' ORDER BY created, id
                        """)
                .params(processInstance, element)
                .query(Rows.of(TaskTrace.class))
                .list();
    }

    /** Somebody who completed a task at an element. */
    public record Performer(String processInstance, String element, UUID person) {}

    /** Who did the tasks of these processes, in the order in which they first did. Ballots and opinions are left out. */
    public List<Performer> performers(Collection<String> processInstances) {
        return jdbc.sql("""
                        SELECT process_instance, element, done_by AS person FROM inbox_task
                        WHERE process_instance = ANY (?) AND state = 'DONE' AND done_by IS NOT NULL AND seat IS NULL
                        GROUP BY 1, 2, 3 ORDER BY min(done_at), 3
                        """)
                .param(processInstances.toArray(String[]::new))
                .query(Rows.of(Performer.class))
                .list();
    }

    /** A task of a process instance, with its creation time. */
    public record TaskOf(String id, String processInstance, String element, Instant created) {}

    /** All tasks that these processes ever had. */
    public List<TaskOf> of(Collection<String> processInstances) {
        return jdbc.sql(
                        "SELECT id, process_instance, element, created FROM inbox_task WHERE process_instance = ANY (?) ORDER BY created, id")
                .param(processInstances.toArray(String[]::new))
                .query(Rows.of(TaskOf.class))
                .list();
    }

    /** Returns the business keys of all processes that ever had a task in the initiative. */
    public Set<String> keysIn(UUID initiative) {
        return keysIn(Set.of(initiative));
    }

    public Set<String> keysIn(Collection<UUID> initiatives) {
        return jdbc.sql("""
                        SELECT business_key FROM inbox_entry WHERE initiative = ANY (:initiatives)
                        UNION SELECT business_key FROM inbox_task WHERE initiative = ANY (:initiatives) AND state = 'OPEN'
                        """)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .query(String.class)
                .set();
    }
}
