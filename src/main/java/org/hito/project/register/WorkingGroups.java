package org.hito.project.register;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.platform.RequestCache;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.past.AsOfReader;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.PageOf;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.GroupsOfPerson;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Loads and stores the working groups of initiatives. */
@Component
public class WorkingGroups implements GroupsOfPerson {

    public static final String INITIATIVE = "SELECT initiative FROM project_group WHERE id = :id";

    private static final Rows<WorkingGroup> ROW = Rows.of(WorkingGroup.class);

    private static final String GROUPS = """
            SELECT g.*, (SELECT array_agg(m.person ORDER BY m.person) FROM project_group_member m
              WHERE m.working_group = g.id) AS members
            FROM project_group g
            """;

    /** The memberships that count. That of an administrator or auditor has no effect while they have the role. */
    private static final String MEMBERSHIPS = """
            (SELECT * FROM project_group_member m WHERE NOT EXISTS (
              SELECT 1 FROM person_role_view r WHERE r.person = m.person AND r.role IN ('ADMINISTRATOR', 'AUDITOR'))) m
            """;

    private final JdbcClient jdbc;
    private final AsOfReader asOfReader;
    private final InitiativeLocks locks;

    WorkingGroups(JdbcClient jdbc, AsOfReader asOfReader, InitiativeLocks locks) {
        this.asOfReader = asOfReader;
        this.jdbc = jdbc;
        this.locks = locks;
    }

    /** By theme. */
    public List<WorkingGroup> of(UUID initiative) {
        return RequestCache.read(
                new In(initiative),
                () -> jdbc.sql(GROUPS + " WHERE g.initiative = ? ORDER BY g.theme, g.id")
                        .param(initiative)
                        .query(ROW)
                        .list());
    }

    private record In(UUID initiative) {}

    public Optional<WorkingGroup> find(@Nullable UUID id) {
        return RequestCache.read(
                new One(id),
                () -> id == null
                        ? Optional.empty()
                        : jdbc.sql(GROUPS + " WHERE g.id = ?")
                                .param(id)
                                .query(ROW)
                                .optional());
    }

    private record One(@Nullable UUID id) {}

    /** Returns the person's groups as of today, even in an as-of view, because they grant access to projects. */
    @Override
    public List<UUID> groupsOf(UUID person) {
        return asOfReader.now(() -> RequestCache.read(
                new GroupsOf(person),
                () -> jdbc.sql("SELECT working_group FROM " + MEMBERSHIPS + " WHERE person = ?")
                        .param(person)
                        .query(UUID.class)
                        .list()));
    }

    private record GroupsOf(UUID person) {}

    @Override
    public List<UUID> membersOf(UUID group) {
        return find(group).map(WorkingGroup::members).orElse(List.of());
    }

    /** Returns a person's groups, ordered by theme. */
    public List<WorkingGroup> ofPerson(UUID person) {
        UUID[] ids = groupsOf(person).toArray(UUID[]::new);
        return ids.length == 0
                ? List.of()
                : jdbc.sql(GROUPS + " WHERE g.id = ANY (?) ORDER BY g.theme, g.id")
                        .param(ids)
                        .query(ROW)
                        .list();
    }

    /** Returns a page of a person's groups, ordered by theme. */
    PageOf<WorkingGroup> ofPerson(UUID person, @Nullable String after, int limit) {
        Cursor cursor = Cursor.parse(after, 2);
        List<WorkingGroup> rows = jdbc.sql(GROUPS
                        + " WHERE g.id IN (SELECT working_group FROM " + MEMBERSHIPS + " WHERE person = :person)"
                        + (cursor == null ? "" : " AND (g.theme, g.id) > (:theme, :id)")
                        + " ORDER BY g.theme, g.id LIMIT :rows")
                .param("person", person)
                .param("theme", cursor == null ? null : cursor.part(0))
                .param("id", cursor == null ? null : cursor.id(1))
                .param("rows", limit + 1)
                .query(ROW)
                .list();
        return PageOf.cut(rows, limit, it -> Cursor.of(it.theme(), it.id()));
    }

    /** Whether the person belongs to an open group of the initiative. */
    boolean inOpenGroup(UUID initiative, UUID person) {
        return ofPerson(person).stream()
                .anyMatch(it -> it.open() && it.initiative().equals(initiative));
    }

    /** The group with its row locked. */
    public WorkingGroup locked(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return find(id).orElseThrow(() -> new NotFound("problem.group-not-found"));
    }

    public void change(WorkingGroup group) {
        jdbc.sql("UPDATE project_group SET theme = ?, purpose = ? WHERE id = ?")
                .params(group.theme(), group.purpose(), group.id())
                .update();
        jdbc.sql("DELETE FROM project_group_member WHERE working_group = ?")
                .param(group.id())
                .update();
        addMembers(group);
    }

    public void close(UUID id, Instant at) {
        jdbc.sql("UPDATE project_group SET closed_at = ? WHERE id = ?")
                .params(Timestamp.from(at), id)
                .update();
    }

    public void add(WorkingGroup group, Instant at) {
        jdbc.sql("INSERT INTO project_group (id, initiative, theme, purpose, formed_at) VALUES (?, ?, ?, ?, ?)")
                .params(group.id(), group.initiative(), group.theme(), group.purpose(), Timestamp.from(at))
                .update();
        addMembers(group);
    }

    private void addMembers(WorkingGroup group) {
        group.members()
                .forEach(person -> jdbc.sql("INSERT INTO project_group_member (working_group, person) VALUES (?, ?)")
                        .params(group.id(), person)
                        .update());
    }
}
