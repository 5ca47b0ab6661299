package org.hito.workflow.teamwork;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.hito.initiative.Team;
import org.hito.platform.Rows;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores to-dos. Each change returns the row as it is afterwards. */
@Component
class TodoTable {

    private static final Rows<Todo> ROW = Rows.of(Todo.class);

    private static final String SELECT =
            """
            SELECT t.*, i.name AS initiative_name, a.display_name AS assignee_name, c.display_name AS created_by_name
            FROM %s t JOIN initiative_view i ON i.id = t.initiative
            JOIN person_view a ON a.id = t.assignee JOIN person_view c ON c.id = t.created_by
            """;

    private static final String ALL = SELECT.formatted("inbox_todo");

    private final JdbcClient jdbc;

    TodoTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    Optional<Todo> find(UUID id) {
        return jdbc.sql(ALL + "WHERE t.id = ?").param(id).query(ROW).optional();
    }

    void lock(UUID id) {
        jdbc.sql("SELECT id FROM inbox_todo WHERE id = ? FOR UPDATE")
                .param(id)
                .query(UUID.class)
                .optional();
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

    Todo add(UUID initiative, AddTodoForm form, UUID creator) {
        return change(
                "INSERT INTO inbox_todo (id, initiative, title, details, assignee, due, done, created_by) VALUES (?, ?, ?, ?, ?, ?, false, ?)",
                UUID.randomUUID(),
                initiative,
                form.title().strip(),
                text(form.details()),
                UUID.fromString(form.assignee()),
                form.due(),
                creator);
    }

    Todo edit(UUID id, EditTodoForm form) {
        return change(
                "UPDATE inbox_todo SET title = ?, details = ?, assignee = ?, due = ? WHERE id = ?",
                form.title().strip(),
                text(form.details()),
                UUID.fromString(form.assignee()),
                form.due(),
                id);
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

    Todo setDone(UUID id, boolean done) {
        return change("UPDATE inbox_todo SET done = ? WHERE id = ?", done, id);
    }

    private Todo change(String sql, Object... values) {
        return jdbc.sql("WITH changed AS (" + sql + " RETURNING *) " + SELECT.formatted("changed"))
                .params(values)
                .query(ROW)
                .single();
    }

    private static String text(@Nullable String optional) {
        return optional == null ? "" : optional.strip();
    }
}
