package org.hito.workflow.task;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.form.ListIds;
import org.hito.initiative.Team;
import org.hito.platform.AsOfTime;
import org.hito.platform.RequestCache;
import org.hito.platform.Rows;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** SQL access to Hito's own copy (projection) of the engine's tasks, with their audiences and drafts. */
@Component
public class TaskTable {

    static final Instant NO_DUE = Instant.parse("9999-12-31T00:00:00Z");

    private static final String FORMER_AUDIENCES =
            """
            SELECT DISTINCT t.task, key FROM unnest(?::text[]) AS t (task), unnest(coalesce(
              (SELECT f.keys FROM inbox_former_audience f WHERE f.task = t.task AND f.until > past_read() ORDER BY f.until LIMIT 1),
              ARRAY(SELECT a.key FROM inbox_audience a WHERE a.task = t.task))) AS key
            ORDER BY key
            """;

    /** The condition that the task {@code t} starts with the step's draft {@code s}. It never passes to outsiders alone. */
    private static final String STARTS_WITH =
            """
            s.initiative = t.initiative AND t.business_key = s.initiative::text AND s.form = t.form
              AND s.part_of = coalesce(t.part_of, t.process) AND NOT t.per_member
              AND (t.routing IS NULL OR EXISTS (
                SELECT 1 FROM inbox_audience a JOIN %s m ON m.initiative = t.initiative
                WHERE a.task = t.id AND a.key IN (lower(m.role) || '@' || m.initiative, 'named@' || m.person)))
            """
                    .formatted(Team.TODAY);

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    TaskTable(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** Inserts the task and its audience in one statement. */
    /** A task that opens while its initiative is on hold is on hold too. */
    public void insert(TaskRow task, Collection<String> audience) {
        statement(
                        task,
                        """
                        WITH task AS (
                          INSERT INTO inbox_task (id, process, process_definition, process_instance, business_key, element, form,
                              initiative, project, seat, created, due, due_order, routing, working_days, part_of, state, held)
                          VALUES (:id, :process, :definition, :instance, :key, :element, :form,
                              :initiative, :project, :seat, :created, :due, :dueOrder,
                              nullif(:routing, 'STANDARD'), :workingDays, nullif(:partOf, :process), 'OPEN',
                              EXISTS (SELECT 1 FROM initiative_view n WHERE n.id = :initiative AND n.status = 'ON_HOLD'))
                          RETURNING id, CASE WHEN NOT held THEN due_order END AS due, project,
                            CASE WHEN project IS NOT NULL THEN process END AS process)
                        INSERT INTO inbox_audience (task, key, due, process, project)
                        SELECT task.id, wanted, task.due, task.process, task.project FROM task, unnest(:audience::text[]) AS wanted
                        """)
                .param("audience", audience.toArray(String[]::new))
                .update();
    }

    /** Stores what a task's model determines. A draft of another form is deleted. */
    public void update(TaskRow task) {
        statement(
                        task,
                        """
                        WITH undrafted AS (DELETE FROM inbox_draft d USING inbox_task t WHERE d.task = :id AND t.id = :id AND t.form <> :form)
                        UPDATE inbox_task SET process_definition = :definition, element = :element, form = :form, due = :due,
                          due_order = :dueOrder, routing = nullif(:routing, 'STANDARD'), working_days = :workingDays
                        WHERE id = :id
                        """)
                .update();
    }

    private JdbcClient.StatementSpec statement(TaskRow task, String sql) {
        return jdbc.sql(sql)
                .param("id", task.id())
                .param("process", task.process())
                .param("definition", task.processDefinition())
                .param("instance", task.processInstance())
                .param("key", task.businessKey())
                .param("element", task.element())
                .param("form", task.form())
                .param("initiative", task.initiative())
                .param("project", task.project())
                .param("seat", task.seat())
                .param("created", Timestamp.from(task.created()))
                .param("due", task.due() == null ? null : Timestamp.from(task.due()))
                .param("dueOrder", Timestamp.from(task.due() == null ? NO_DUE : task.due()))
                .param("routing", task.routing().name())
                .param("workingDays", task.workingDays())
                .param("partOf", task.partOf());
    }

    /** The open tasks whose holders depend on groups and accounts. */
    public List<TaskRow> routed() {
        return jdbc.sql("SELECT * FROM inbox_task WHERE state = 'OPEN' AND routing IS NOT NULL ORDER BY id")
                .query(ROW)
                .list();
    }

    /** One open task for each form of each process definition. */
    List<TaskRow> oneOpenPerForm() {
        return jdbc.sql("SELECT DISTINCT ON (process_definition, form) * FROM inbox_task WHERE state = 'OPEN'")
                .query(ROW)
                .list();
    }

    public void markPerMember(String id) {
        jdbc.sql("UPDATE inbox_task SET per_member = true WHERE id = ?")
                .param(id)
                .update();
    }

    /** Those who hold or have done another member's task in the same run of this step. */
    public Set<UUID> otherMembers(String id) {
        return jdbc.sql(
                        """
        SELECT coalesce(other.done_by, other.reassigned_to) FROM inbox_task t
        JOIN inbox_task other ON other.business_key = t.business_key AND other.element = t.element AND other.id <> t.id
        WHERE t.id = ? AND t.per_member AND (other.state = 'OPEN' OR other.done_at > t.created)
          AND coalesce(other.done_by, other.reassigned_to) IS NOT NULL
        """)
                .param(id)
                .query(UUID.class)
                .set();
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

    public Optional<TaskRow> lockOpen(String id) {
        lockInitiative(id);
        return jdbc.sql("SELECT * FROM inbox_task WHERE id = ? AND state = 'OPEN' FOR UPDATE")
                .param(id)
                .query(ROW)
                .optional();
    }

    /** Loads the task with its audience, draft and previous answers in one statement. */
    public Optional<LoadedTask> find(String id) {
        return RequestCache.read(new One(id), () -> jdbc.sql(
                        """
                        SELECT t.*, d.*, e.data AS entered, e.row_ids,
                          (SELECT array_agg(a.key) FROM inbox_audience a WHERE a.task = t.id) AS audience
                        FROM inbox_task t LEFT JOIN LATERAL (
                          SELECT data, merge_state, saved_by, saved_at, false AS changes_only FROM inbox_draft WHERE task = t.id
                          UNION ALL SELECT s.data, s.merge_state, s.saved_by, s.saved_at, true FROM inbox_step_draft s
                          WHERE t.state = 'OPEN' AND %s
                          ORDER BY changes_only LIMIT 1) d ON true
                        LEFT JOIN LATERAL (
                          SELECT * FROM inbox_entry e WHERE e.initiative = t.initiative AND e.form = t.form AND t.seat IS NULL
                            AND e.business_key = t.business_key AND e.process = t.process AND e.part_of IS NOT DISTINCT FROM t.part_of AND NOT e.per_member
                          ORDER BY e.at DESC, e.id LIMIT 1) e ON true
                        WHERE t.id = ?
                        """
                                .formatted(STARTS_WITH))
                .param(id)
                .query((row, n) -> new LoadedTask(
                        ROW.mapRow(row, n),
                        List.of((String[]) row.getArray("audience").getArray()),
                        row.getString("entered"),
                        ListIds.parse(row.getString("row_ids")),
                        row.getString("data") == null
                                ? null
                                : Rows.of(StoredDraft.class).mapRow(row, n)))
                .optional());
    }

    private record One(String id) {}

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
        return query.query(ROW).list();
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
                .query(ROW)
                .list();
    }

    public List<TaskRow> openOf(String businessKey, @Nullable UUID seat) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE state = 'OPEN' AND business_key = :key AND (:seat::uuid IS NULL OR seat = :seat::uuid)")
                .param("key", businessKey)
                .param("seat", seat)
                .query(ROW)
                .list();
    }

    /** The open and completed tasks under these business keys, oldest first. */
    List<TaskRow> ofRecords(Collection<String> businessKeys) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE business_key = ANY (?) AND state <> 'CANCELLED' ORDER BY created, id")
                .param(businessKeys.toArray(String[]::new))
                .query(ROW)
                .list();
    }

    List<TaskRow> ofPhases(Audience.PersonKeys personKeys, int rows) {
        return personKeys
                .bind(jdbc.sql(TaskListSql.ofPhases(personKeys, rows)))
                .query(ROW)
                .list();
    }

    List<TaskRow> passedToDirector(String processInstance) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE process_instance = ? AND routing = 'FALLBACK' AND state <> 'CANCELLED' ORDER BY created")
                .param(processInstance)
                .query(ROW)
                .list();
    }

    /** Looks up the process per task: for a past date, PostgreSQL would otherwise read all processes. */
    public Set<String> businessKeysPastStep(String element, Collection<String> businessKeys) {
        return jdbc.sql(
                        """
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
                .query(ROW)
                .list();
    }

    List<TaskRow> openInProjects(Collection<UUID> projects) {
        return jdbc.sql("SELECT * FROM inbox_task WHERE state = 'OPEN' AND project = ANY (?) ORDER BY due_order, id")
                .param(projects.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    public List<TaskRow> withIds(Collection<String> tasks) {
        return jdbc.sql("SELECT * FROM inbox_task WHERE id = ANY (?)")
                .param(tasks.toArray(String[]::new))
                .query(ROW)
                .list();
    }

    List<UUID> idsOfProjects(Collection<UUID> projects) {
        return jdbc.sql("SELECT id::uuid FROM inbox_task WHERE project = ANY (?)")
                .param(projects.toArray(UUID[]::new))
                .query(UUID.class)
                .list();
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

    /** Returns the tasks opened since a time for the same business key, or for the same initiative and project. */
    public List<TaskRow> openedAfter(TaskRow done, Instant since) {
        return jdbc.sql(
                        """
                        SELECT * FROM inbox_task WHERE state = 'OPEN' AND created >= :since AND (business_key = :key
                          OR initiative = :initiative::uuid AND project IS NOT DISTINCT FROM :project::uuid)
                        ORDER BY due_order, created, id
                        """)
                .param("since", Timestamp.from(since))
                .param("key", done.businessKey())
                .param("initiative", done.initiative())
                .param("project", done.project())
                .query(ROW)
                .list();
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

    /**
     * Marks the task done, stores its answers and deletes its draft in one statement. Returns false if another user was
     * faster.
     */
    public boolean markDone(
            String id, UUID person, Instant at, UUID entry, DeployedForm form, String data, ListIds rowIds) {
        return jdbc.sql(
                                """
                                WITH done AS (
                                  UPDATE inbox_task SET state = 'DONE', done_at = :at, done_by = :person, assignee = :person
                                  WHERE id = :id AND state = 'OPEN' AND NOT held AND (assignee IS NULL OR assignee = :person)
                                  RETURNING *
                                ), kept AS (
                                  INSERT INTO inbox_entry (id, task, process, element, form, deployment, form_version, business_key, initiative, data, author, at, part_of, per_member, row_ids)
                                  SELECT :entry, id, process, element, form, :deployment, :version, business_key, initiative, :data, :person, :at, part_of, per_member, :rowIds
                                  FROM done
                                ), undrafted AS (
                                  DELETE FROM inbox_draft USING done WHERE inbox_draft.task = done.id
                                ), used AS (
                          DELETE FROM inbox_step_draft s USING done t WHERE %s
                        )
                                SELECT count(*) FROM done
                                """
                                        .formatted(STARTS_WITH))
                        .param("at", Timestamp.from(at))
                        .param("person", person)
                        .param("id", id)
                        .param("entry", entry)
                        .param("deployment", form.deployment())
                        .param("version", form.version())
                        .param("data", data)
                        .param("rowIds", rowIds.stored(), Types.VARCHAR)
                        .query(Integer.class)
                        .single()
                == 1;
    }

    /** Marks a task done whose answers are stored elsewhere, such as a ballot. */
    void markDoneElsewhere(String id, @Nullable UUID person, Instant at) {
        jdbc.sql(
                        "UPDATE inbox_task SET state = 'DONE', done_at = :at, done_by = :person WHERE id = :id AND state = 'OPEN'")
                .param("at", Timestamp.from(at))
                .param("person", person)
                .param("id", id)
                .update();
    }

    /** The task's own draft replaces the one that it started with. */
    public void saveDraft(String id, UUID person, Instant at, String data, @Nullable String mergeState) {
        jdbc.sql(
                        """
                        WITH used AS (DELETE FROM inbox_step_draft s USING inbox_task t WHERE t.id = ? AND %s)
                        INSERT INTO inbox_draft (task, data, saved_by, saved_at, merge_state) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (task) DO UPDATE SET data = excluded.data, saved_by = excluded.saved_by, saved_at = excluded.saved_at,
                          merge_state = excluded.merge_state
                        """
                                .formatted(STARTS_WITH))
                .params(id, id, data, person, Timestamp.from(at))
                .param(mergeState)
                .update();
    }

    public Optional<TaskRow> cancel(String id) {
        return jdbc.sql("UPDATE inbox_task SET state = 'CANCELLED' WHERE id = ? AND state = 'OPEN' RETURNING *")
                .param(id)
                .query(ROW)
                .optional();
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
        jdbc.sql(
                        """
                        UPDATE inbox_task SET assignee = NULL WHERE state = 'OPEN' AND assignee = ANY (?)
                          AND id IN (SELECT task FROM inbox_audience WHERE key = ?)
                        """)
                .params(people.toArray(UUID[]::new), audience)
                .update();
    }

    /** Replaces the task's audience and deletes its draft. */
    void changeAudience(String id, Collection<String> keys) {
        changeAudience(id, keys, Set.of());
    }

    /** @param remaining the people who keep their claim and their draft */
    public void changeAudience(String id, Collection<String> keys, Set<UUID> remaining) {
        jdbc.sql(
                        """
                        WITH before AS (DELETE FROM inbox_audience WHERE task = :task AND key <> ALL (:keys)),
                          remembered AS (INSERT INTO inbox_former_audience (task, keys)
                            VALUES (:task, ARRAY(SELECT key FROM inbox_audience WHERE task = :task)) ON CONFLICT DO NOTHING),
                          untaken AS (UPDATE inbox_task SET assignee = NULL WHERE id = :task AND assignee <> ALL (:remaining)),
                          undrafted AS (DELETE FROM inbox_draft WHERE task = :task AND saved_by <> ALL (:remaining))
                        INSERT INTO inbox_audience (task, key, due, process, project)
                        SELECT id, wanted, CASE WHEN state = 'OPEN' AND NOT held THEN due_order END,
                          CASE WHEN project IS NOT NULL THEN process END, project
                        FROM inbox_task, unnest(:keys::text[]) AS wanted WHERE id = :task
                        ON CONFLICT DO NOTHING
                        """)
                .param("task", id)
                .param("remaining", remaining.toArray(UUID[]::new))
                .param("keys", keys.toArray(String[]::new))
                .update();
    }

    void changeOwner(String businessKey, UUID from, UUID to) {
        jdbc.sql(
                        """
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

    List<TaskRow> openAt(String process, Collection<String> elements) {
        return jdbc.sql(
                        "SELECT * FROM inbox_task WHERE state = 'OPEN' AND process = ? AND element = ANY (?) ORDER BY id")
                .params(process, elements.toArray(String[]::new))
                .query(ROW)
                .list();
    }

    List<MyTasks.ProjectTasks> projects(String process, String key) {
        return RequestCache.read(new ProjectsOf(process, key), () -> jdbc.sql(
                        """
                        SELECT a.project, bool_and(t.state = 'CANCELLED') AS withdrawn FROM inbox_audience a JOIN inbox_task t ON t.id = a.task
                        WHERE a.key = ? AND a.process = ? AND a.project IS NOT NULL GROUP BY a.project
                        """)
                .params(key, process)
                .query(Rows.of(MyTasks.ProjectTasks.class))
                .list());
    }

    private record ProjectsOf(String process, String key) {}

    void setHeld(UUID initiative, boolean held) {
        jdbc.sql("UPDATE inbox_task SET held = ? WHERE initiative = ? AND state = 'OPEN'")
                .params(held, initiative)
                .update();
    }

    void setDue(String process, String businessKey, Instant due) {
        jdbc.sql(
                        """
                        UPDATE inbox_task SET due = :due, due_order = :due
                        WHERE state = 'OPEN' AND business_key = :key AND coalesce(part_of, process) = :process AND working_days IS NULL
                        """)
                .param("due", Timestamp.from(due))
                .param("process", process)
                .param("key", businessKey)
                .update();
    }

    public static final RowMapper<TaskRow> ROW = (ResultSet row, int n) -> new TaskRow(
            row.getString("id"),
            row.getString("process"),
            row.getString("process_definition"),
            row.getString("process_instance"),
            row.getString("business_key"),
            row.getString("element"),
            row.getString("form"),
            row.getObject("initiative", UUID.class),
            row.getObject("project", UUID.class),
            row.getObject("seat", UUID.class),
            row.getObject("assignee", UUID.class),
            row.getTimestamp("created").toInstant(),
            instant(row, "due"),
            TaskRow.State.valueOf(row.getString("state")),
            row.getBoolean("held"),
            instant(row, "done_at"),
            row.getObject("done_by", UUID.class),
            TaskRow.Routing.valueOf(Objects.requireNonNullElse(row.getString("routing"), "STANDARD")),
            row.getObject("working_days", Integer.class),
            partOf(row));

    public static String partOf(ResultSet row) throws SQLException {
        return Objects.requireNonNullElse(row.getString("part_of"), row.getString("process"));
    }

    private static @Nullable Instant instant(ResultSet row, String column) throws SQLException {
        Timestamp at = row.getTimestamp(column);
        return at == null ? null : at.toInstant();
    }

    /** Locks the task's initiative, if it has one. */
    public void lockInitiative(String task) {
        locks.lockOwner("SELECT initiative FROM inbox_task WHERE id = :id", task);
    }
}
