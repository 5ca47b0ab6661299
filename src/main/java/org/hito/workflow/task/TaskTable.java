package org.hito.workflow.task;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.form.ListIds;
import org.hito.initiative.Team;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.hito.workflow.draft.StoredDraft;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Stores and loads one task in Hito's own copy (projection) of the engine's tasks, with its draft. {@link TaskQueries} lists
 * tasks, and {@link TaskHolders} changes who may do them.
 */
@Component
public class TaskTable {

    static final Instant NO_DUE = Instant.parse("9999-12-31T00:00:00Z");

    /** The condition that the task {@code t} starts with the step's draft {@code s}. It never passes to outsiders alone. */
    private static final String STARTS_WITH = """
            s.initiative = t.initiative AND t.business_key = s.initiative::text AND s.form = t.form
              AND s.part_of = coalesce(t.part_of, t.process) AND NOT t.per_member
              AND (t.routing IS NULL OR EXISTS (
                SELECT 1 FROM inbox_audience a JOIN %s m ON m.initiative = t.initiative
                WHERE a.task = t.id AND a.key IN (lower(m.role) || '@' || m.initiative, 'named@' || m.person)))
            """.formatted(Team.TODAY);

    private final JdbcClient jdbc;
    private final InitiativeLocks locks;

    TaskTable(JdbcClient jdbc, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** Inserts the task and its audience in one statement. A task that opens while its initiative is on hold is on hold too. */
    public void insert(TaskRow task, Collection<String> audience) {
        statement(task, """
                        WITH task AS (
                          INSERT INTO inbox_task (id, process, process_definition, process_instance, business_key, element, form,
                              initiative, project, seat, created, due, due_order, routing, working_days, part_of, name_key, state, held)
                          VALUES (:id, :process, :definition, :instance, :key, :element, :form,
                              :initiative, :project, :seat, :created, :due, :dueOrder,
                              nullif(:routing, 'STANDARD'), :workingDays, nullif(:partOf, :process), :nameKey, 'OPEN',
                              EXISTS (SELECT 1 FROM initiative_view n WHERE n.id = :initiative AND n.status = 'ON_HOLD'))
                          RETURNING id, CASE WHEN NOT held THEN due_order END AS due, project,
                            CASE WHEN project IS NOT NULL THEN process END AS process)
                        INSERT INTO inbox_audience (task, key, due, process, project)
                        SELECT task.id, wanted, task.due, task.process, task.project FROM task, unnest(:audience::text[]) AS wanted
                        """).param("audience", audience.toArray(String[]::new)).update();
    }

    /** Stores what a task's model determines. A draft of another form is deleted. */
    public void update(TaskRow task) {
        statement(task, """
                        WITH undrafted AS (DELETE FROM inbox_draft d USING inbox_task t WHERE d.task = :id AND t.id = :id AND t.form <> :form)
                        UPDATE inbox_task SET process_definition = :definition, element = :element, form = :form, due = :due,
                          due_order = :dueOrder, routing = nullif(:routing, 'STANDARD'), working_days = :workingDays
                        WHERE id = :id
                        """).update();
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
                .param("partOf", task.partOf())
                .param("nameKey", task.nameKey());
    }

    public Optional<TaskRow> lockOpen(String id) {
        lockInitiative(id);
        return jdbc.sql("SELECT * FROM inbox_task WHERE id = ? AND state = 'OPEN' FOR UPDATE")
                .param(id)
                .query(ROW)
                .optional();
    }

    public Optional<String> formIfOpen(String id) {
        return jdbc.sql("SELECT form FROM inbox_task WHERE id = ? AND state = 'OPEN'")
                .param(id)
                .query(String.class)
                .optional();
    }

    /** Loads the task with its audience, draft and previous answers in one statement. */
    public Optional<LoadedTask> find(String id) {
        return RequestCache.read(
                new One(id),
                () -> jdbc.sql("""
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
                        """.formatted(STARTS_WITH))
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

    /**
     * Marks the task done, stores its answers and deletes its draft in one statement. Returns false if another user was
     * faster.
     */
    public boolean markDone(
            String id, UUID person, Instant at, UUID entry, DeployedForm form, String data, ListIds rowIds) {
        return jdbc.sql("""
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
                                """.formatted(STARTS_WITH))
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
        jdbc.sql("""
                        WITH used AS (DELETE FROM inbox_step_draft s USING inbox_task t WHERE t.id = ? AND %s)
                        INSERT INTO inbox_draft (task, data, saved_by, saved_at, merge_state) VALUES (?, ?, ?, ?, ?)
                        ON CONFLICT (task) DO UPDATE SET data = excluded.data, saved_by = excluded.saved_by, saved_at = excluded.saved_at,
                          merge_state = excluded.merge_state
                        """.formatted(STARTS_WITH))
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

    void setHeld(UUID initiative, boolean held) {
        jdbc.sql("UPDATE inbox_task SET held = ? WHERE initiative = ? AND state = 'OPEN'")
                .params(held, initiative)
                .update();
    }

    void setDue(String process, String businessKey, Instant due) {
        jdbc.sql("""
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
            partOf(row),
            row.getString("name_key"));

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
