package org.hito.council.minutes.actionitem;

import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.StoredEnum;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads and writes the action items agreed in sessions. */
@Component
class ActionItemTable {

    private final JdbcClient jdbc;

    ActionItemTable(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    void add(ActionItem task) {
        jdbc.sql("""
                        INSERT INTO council_agreed_task (id, minutes, body, point, ordinal, text, person, name, asked, due, agreed_at, status)
                        VALUES (:id, :minutes, :body, :point,
                          (SELECT count(*) + 1 FROM council_agreed_task WHERE minutes = :minutes AND point = :point),
                          :text, :person, :name, :asked, :due, :at, 'OPEN')
                        """)
                .param("id", task.id())
                .param("minutes", task.minutes())
                .param("body", task.body())
                .param("point", task.point())
                .param("text", task.what().text())
                .param("person", task.what().person())
                .param("name", task.what().name())
                .param("asked", task.asked())
                .param("due", Date.valueOf(task.what().until()))
                .param("at", Timestamp.from(task.agreedAt()))
                .update();
    }

    void settle(UUID id, AgreedStatus status, ActionItem.Outcome outcome) {
        jdbc.sql("UPDATE council_agreed_task SET status = ?, told = ?, settled_by = ?, settled_at = ? WHERE id = ?")
                .param(status.name())
                .param(outcome.told())
                .param(outcome.by())
                .param(Timestamp.from(outcome.at()))
                .param(id)
                .update();
    }

    ActionItem lock(UUID id) {
        return one("SELECT * FROM council_agreed_task WHERE id = ? FOR UPDATE", id);
    }

    /** Returns the text of each action item, by id. */
    Map<UUID, String> texts(Collection<UUID> ids) {
        return jdbc
                .sql("SELECT id, text FROM council_agreed_task WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getString(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    ActionItem get(UUID id) {
        return one("SELECT * FROM council_agreed_task WHERE id = ?", id);
    }

    private ActionItem one(String sql, UUID id) {
        return jdbc.sql(sql)
                .param(id)
                .query((row, n) -> task(row))
                .optional()
                .orElseThrow(() -> new NotFound("problem.agreed-task-not-found"));
    }

    /** Returns the action items of these minutes by agenda item, without the dropped ones. */
    List<ActionItem> of(UUID minutes) {
        return jdbc.sql(
                        "SELECT * FROM council_agreed_task WHERE minutes = ? AND status <> 'DROPPED' ORDER BY point, ordinal")
                .param(minutes)
                .query((row, n) -> task(row))
                .list();
    }

    /** Returns a body's open action items and those settled since its last session began, earliest due date first. */
    List<ActionItem> sinceLastSession(UUID body) {
        return jdbc.sql("""
                        SELECT * FROM council_agreed_task t WHERE body = ? AND (status = 'OPEN' OR status <> 'DROPPED' AND settled_at >=
                          coalesce((SELECT max(started) FROM council_session s WHERE s.body = t.body AND s.status = 'CLOSED'), '-infinity'))
                        ORDER BY due, agreed_at, id
                        """).param(body).query((row, n) -> task(row)).list();
    }

    private static ActionItem task(ResultSet row) throws SQLException {
        return new ActionItem(
                row.getObject("id", UUID.class),
                row.getObject("minutes", UUID.class),
                row.getObject("body", UUID.class),
                row.getInt("point"),
                new ActionItemDetails(
                        row.getString("text"),
                        row.getObject("person", UUID.class),
                        row.getString("name"),
                        row.getDate("due").toLocalDate()),
                row.getObject("asked", UUID.class),
                row.getTimestamp("agreed_at").toInstant(),
                StoredEnum.of(AgreedStatus.class, row.getString("status")),
                outcome(row));
    }

    private static ActionItem.@Nullable Outcome outcome(ResultSet row) throws SQLException {
        Timestamp at = row.getTimestamp("settled_at");
        return at == null
                ? null
                : new ActionItem.Outcome(
                        row.getString("told"), row.getObject("settled_by", UUID.class), at.toInstant());
    }
}
