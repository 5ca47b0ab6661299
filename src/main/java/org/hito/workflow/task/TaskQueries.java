package org.hito.workflow.task;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists the tasks that {@link TaskTable} stores. It changes nothing, and its callers check access. */
@Component
public class TaskQueries {

    private final JdbcClient jdbc;

    TaskQueries(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** The open tasks whose holders depend on groups and accounts. */
    public List<TaskRow> routed() {
        return jdbc.sql("SELECT * FROM inbox_task WHERE state = 'OPEN' AND routing IS NOT NULL ORDER BY id")
                .query(TaskTable.ROW)
                .list();
    }

    /** One open task for each form of each process definition. */
    List<TaskRow> oneOpenPerForm() {
        return jdbc.sql("SELECT DISTINCT ON (process_definition, form) * FROM inbox_task WHERE state = 'OPEN'")
                .query(TaskTable.ROW)
                .list();
    }

    List<TaskRow> page(
            Audience.PersonKeys personKeys,
            MyTasks.Scope scope,
            @Nullable UUID initiative,
            @Nullable Instant afterDue,
            @Nullable String afterId,
            int rows) {
        var query = personKeys.bind(
                jdbc.sql(TaskListSql.sql(personKeys, initiative != null, scope, afterId != null, rows)));
        query = initiative == null ? query : query.param("initiative", initiative);
        query = afterId == null || afterDue == null
                ? query
                : query.param("afterDue", Timestamp.from(afterDue)).param("afterId", afterId);
        return query.query(TaskTable.ROW).list();
    }

    /** @param days the starts of consecutive days, and the end of the last */
    List<TaskRow> ofDays(Audience.PersonKeys personKeys, List<Instant> days, Set<String> without, int rows) {
        String[] bounds = days.stream().map(Instant::toString).toArray(String[]::new);
        return personKeys
                .bind(jdbc.sql(TaskListSql.ofDays(personKeys)))
                .param("first", bounds[0])
                .param("last", bounds[bounds.length - 1])
                .param("begins", Arrays.copyOf(bounds, bounds.length - 1))
                .param("ends", Arrays.copyOfRange(bounds, 1, bounds.length))
                .param("without", without.toArray(String[]::new))
                .param("rows", rows)
                .query(TaskTable.ROW)
                .list();
    }

    public List<TaskRow> openOf(String businessKey, @Nullable UUID seat) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE state = 'OPEN' AND business_key = :key AND (:seat::uuid IS NULL OR seat = :seat::uuid)")
                .param("key", businessKey)
                .param("seat", seat)
                .query(TaskTable.ROW)
                .list();
    }

    /** The open and completed tasks under these business keys, oldest first. */
    List<TaskRow> ofRecords(Collection<String> businessKeys) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE business_key = ANY (?) AND state <> 'CANCELLED' ORDER BY created, id")
                .param(businessKeys.toArray(String[]::new))
                .query(TaskTable.ROW)
                .list();
    }

    List<TaskRow> ofPhases(Audience.PersonKeys personKeys, int rows) {
        return personKeys
                .bind(jdbc.sql(TaskListSql.ofPhases(personKeys, rows)))
                .query(TaskTable.ROW)
                .list();
    }

    List<TaskRow> passedToDirector(String processInstance) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE process_instance = ? AND routing = 'FALLBACK' AND state <> 'CANCELLED' ORDER BY created")
                .param(processInstance)
                .query(TaskTable.ROW)
                .list();
    }

    /** Looks up the process per task: for a past date, PostgreSQL would otherwise read all processes. */
    public Set<String> businessKeysPastStep(String element, Collection<String> businessKeys) {
        return jdbc.sql("""
                        SELECT t.business_key FROM inbox_task t
                        JOIN LATERAL (SELECT state FROM engine_process WHERE id = t.process_instance OFFSET 0) p ON true
                        WHERE t.business_key = ANY (?) AND t.element = ? AND p.state IN ('ACTIVE', 'SUSPENDED')
                        GROUP BY t.business_key HAVING bool_or(t.state = 'DONE') AND NOT bool_or(t.state = 'OPEN')
                        """)
                .params(businessKeys.toArray(String[]::new), element)
                .query(String.class)
                .set();
    }

    public List<TaskRow> openIn(Collection<UUID> initiatives) {
        return jdbc.sql("SELECT * FROM inbox_task WHERE state = 'OPEN' AND initiative = ANY (?) ORDER BY due_order, id")
                .param(initiatives.toArray(UUID[]::new))
                .query(TaskTable.ROW)
                .list();
    }

    List<TaskRow> openInProjects(Collection<UUID> projects) {
        return jdbc.sql("SELECT * FROM inbox_task WHERE state = 'OPEN' AND project = ANY (?) ORDER BY due_order, id")
                .param(projects.toArray(UUID[]::new))
                .query(TaskTable.ROW)
                .list();
    }

    public List<TaskRow> withIds(Collection<String> tasks) {
        return jdbc.sql("SELECT * FROM inbox_task WHERE id = ANY (?)")
                .param(tasks.toArray(String[]::new))
                .query(TaskTable.ROW)
                .list();
    }

    List<UUID> idsOfProjects(Collection<UUID> projects) {
        return jdbc.sql("SELECT id::uuid FROM inbox_task WHERE project = ANY (?)")
                .param(projects.toArray(UUID[]::new))
                .query(UUID.class)
                .list();
    }

    /** Returns the tasks opened since a time for the same business key, or for the same initiative and project. */
    public List<TaskRow> openedAfter(TaskRow done, Instant since) {
        return jdbc.sql("""
                        SELECT * FROM inbox_task WHERE state = 'OPEN' AND created >= :since AND (business_key = :key
                          OR initiative = :initiative::uuid AND project IS NOT DISTINCT FROM :project::uuid)
                        ORDER BY due_order, created, id
                        """)
                .param("since", Timestamp.from(since))
                .param("key", done.businessKey())
                .param("initiative", done.initiative())
                .param("project", done.project())
                .query(TaskTable.ROW)
                .list();
    }

    List<TaskRow> openAt(String process, Collection<String> elements) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE state = 'OPEN' AND process = ? AND element = ANY (?) ORDER BY id")
                .params(process, elements.toArray(String[]::new))
                .query(TaskTable.ROW)
                .list();
    }

    List<MyTasks.ProjectTasks> projects(String process, String key) {
        return RequestCache.read(
                new ProjectsOf(process, key),
                () -> jdbc.sql("""
                        SELECT a.project, bool_and(t.state = 'CANCELLED') AS withdrawn FROM inbox_audience a JOIN inbox_task t ON t.id = a.task
                        WHERE a.key = ? AND a.process = ? AND a.project IS NOT NULL GROUP BY a.project
                        """)
                        .params(key, process)
                        .query(Rows.of(MyTasks.ProjectTasks.class))
                        .list());
    }

    private record ProjectsOf(String process, String key) {}
}
