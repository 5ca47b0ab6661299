package org.hito.workflow.teamwork;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Team;
import org.hito.platform.RequestCache;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores to-dos. Each change returns the row as it is afterwards. */
@Component
class TodoTable {

    static final String INITIATIVE = "SELECT initiative FROM inbox_todo WHERE id = :id";

    private static final Rows<Todo> ROW = Rows.of(Todo.class);

    private static final String SELECT = """
            SELECT t.*, i.name AS initiative_name, a.display_name AS assignee_name, c.display_name AS created_by_name
            FROM %s t JOIN initiative_view i ON i.id = t.initiative
            JOIN person_view a ON a.id = t.assignee JOIN person_view c ON c.id = t.created_by
            """;

    private static final String ALL = SELECT.formatted("inbox_todo");

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final InitiativeLocks locks;

    TodoTable(JdbcClient jdbc, InitiativeAccess access, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.access = access;
        this.locks = locks;
    }

    Optional<Todo> find(UUID id) {
        return RequestCache.read(
                new ById(id),
                () -> jdbc.sql(ALL + "WHERE t.id = ?").param(id).query(ROW).optional());
    }

    private record ById(UUID id) {}

    void lock(UUID id) {
        locks.lockOwner(INITIATIVE, id);
    }

    SqlSource<Todo> of(UUID initiative, boolean done) {
        String where = "WHERE t.initiative = :id AND t.done = " + done;
        return source(where, initiative).countedBy("SELECT id, due FROM inbox_todo t " + where);
    }

    SqlSource<Todo> openCreatedBy(UUID person) {
        String inTeam = "EXISTS (SELECT 1 FROM %s m WHERE m.initiative = t.initiative AND m.person = :id)"
                .formatted(Team.TODAY);
        return source("WHERE t.created_by = :id AND NOT t.done AND i.status <> 'CLOSED' AND " + inTeam, person);
    }

    private SqlSource<Todo> source(String where, UUID id) {
        return SqlSource.of(jdbc, ALL + where, ROW).param("id", id).ascending(SortKey.date("due"));
    }

    /** Only those that the current user may read. */
    List<Todo> openAbout(UUID organisation) {
        return access.bindWithoutSeats(
                        jdbc.sql(ALL + "WHERE t.organisation = :id AND NOT t.done AND i.status <> 'CLOSED' AND "
                                + InitiativeAccess.SEEN + " ORDER BY t.due, t.id"))
                .param("id", organisation)
                .query(ROW)
                .list();
    }

    Todo add(UUID id, NewTodo todo) {
        return change(
                """
                INSERT INTO inbox_todo (id, initiative, title, details, assignee, due, repeat_day, repeats, organisation, created_by, done)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, false)
                """,
                id,
                todo.initiative(),
                todo.title(),
                todo.details(),
                todo.assignee(),
                todo.occurrence().due(),
                todo.occurrence().repeatDay(),
                name(todo.repeats()),
                todo.organisation(),
                todo.createdBy());
    }

    Todo edit(UUID id, EditTodoForm form, @Nullable Recurrence repeats) {
        return change(
                "UPDATE inbox_todo SET title = ?, details = ?, assignee = ?, due = ?, repeats = ? WHERE id = ?",
                form.title().strip(),
                text(form.details()),
                UUID.fromString(form.assignee()),
                form.due(),
                name(repeats),
                id);
    }

    List<Todo> ofSteps(Collection<UUID> initiatives) {
        return jdbc.sql(ALL + "WHERE t.initiative = ANY (?) AND t.step IS NOT NULL")
                .param(initiatives.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    List<Todo> openOfSteps(UUID person, int limit) {
        return jdbc.sql(ALL + """
                                WHERE t.step IS NOT NULL AND NOT t.done AND t.assignee = :person
                                  AND i.status NOT IN ('ON_HOLD', 'CLOSED')
                                  AND EXISTS (SELECT 1 FROM %s m WHERE m.initiative = t.initiative AND m.person = :person OFFSET 0)
                                ORDER BY t.due, t.id LIMIT :limit
                                """.formatted(Team.TODAY))
                .param("person", person)
                .param("limit", limit)
                .query(ROW)
                .list();
    }

    /** Adds the to-do of a step, or changes and reopens the one that it has. */
    Todo putForStep(String step, NewTodo todo) {
        return change(
                """
                INSERT INTO inbox_todo (id, initiative, step, title, details, assignee, due, created_by, done)
                VALUES (?, ?, ?, ?, ?, ?, ?, ?, false)
                ON CONFLICT (initiative, step) WHERE step IS NOT NULL
                DO UPDATE SET assignee = excluded.assignee, due = excluded.due, done = false
                """,
                UUID.randomUUID(),
                todo.initiative(),
                step,
                todo.title(),
                todo.details(),
                todo.assignee(),
                todo.occurrence().due(),
                todo.createdBy());
    }

    List<Todo> completeForSteps(UUID initiative, Collection<String> steps) {
        return jdbc.sql(
                        "WITH changed AS (UPDATE inbox_todo SET done = true WHERE initiative = ? AND step = ANY (?) AND NOT done RETURNING *) "
                                + SELECT.formatted("changed") + " ORDER BY t.step")
                .params(initiative, steps.toArray(String[]::new))
                .query(ROW)
                .list();
    }

    Todo detachFromStep(UUID id) {
        return change("UPDATE inbox_todo SET step = NULL, done = true WHERE id = ?", id);
    }

    Todo moveTo(UUID id, UUID organisation) {
        return change("UPDATE inbox_todo SET organisation = ? WHERE id = ?", organisation, id);
    }

    /** Gives the open to-dos of everybody but the remaining members to one person. */
    List<Todo> reassign(UUID initiative, Set<UUID> remaining, UUID assignee) {
        return jdbc.sql(
                        "WITH changed AS (UPDATE inbox_todo SET assignee = ? WHERE initiative = ? AND NOT done AND assignee <> ALL (?) RETURNING *) "
                                + SELECT.formatted("changed") + " ORDER BY t.id")
                .param(assignee)
                .param(initiative)
                .param(remaining.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    /** The recurrence passes to the next occurrence, so completing a reopened to-do creates no second one. */
    Todo setDone(UUID id, boolean done) {
        return change("UPDATE inbox_todo SET done = ?, repeats = NULL WHERE id = ?", done, id);
    }

    private Todo change(String sql, @Nullable Object... values) {
        return jdbc.sql("WITH changed AS (" + sql + " RETURNING *) " + SELECT.formatted("changed"))
                .params(Arrays.asList(values))
                .query(ROW)
                .single();
    }

    private static @Nullable String name(@Nullable Recurrence repeats) {
        return repeats == null ? null : repeats.name();
    }

    private static String text(@Nullable String optional) {
        return optional == null ? "" : optional.strip();
    }
}
