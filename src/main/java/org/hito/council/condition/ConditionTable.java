package org.hito.council.condition;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.body.BodyNameSql;
import org.hito.council.round.ConditionStatus;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** SQL access to the conditions that councils attach to approvals. Lock a condition before changing it. */
@Component
class ConditionTable {

    static final String INITIATIVE =
            "SELECT i.initiative FROM council_condition c JOIN council_item i ON i.id = c.item WHERE c.id = :id";

    static final Rows<TrackedCondition> ROW = Rows.of(TrackedCondition.class);

    /** Ignores settlement or evidence columns of a condition that has neither: such values were written outside Hito. */
    static final String CONDITIONS = """
            SELECT c.id, c.round, c.item, c.text, c.due, c.owner, c.status, c.set_at, c.grounds, c.extensions, c.settled_at,
              CASE WHEN c.settled_at IS NOT NULL THEN c.settled_by END AS settled_by,
              i.kind, i.title, i.body, %s AS body_name, i.initiative, i.phase, c.lapsed_at AS lapsed,
              e.text AS evidence_text, e.by AS evidence_by, e.at AS evidence_at, e.documents AS evidence_documents,
              (SELECT m.item FROM council_condition_motion m WHERE m.condition = c.id AND m.settled_at IS NULL) AS motion
            FROM council_condition c JOIN council_item i ON i.id = c.item JOIN council_body b ON b.id = i.body
            LEFT JOIN LATERAL (SELECT c.shown AS text, c.shown_by AS by, c.shown_at AS at, c.evidence AS documents
              WHERE c.shown IS NOT NULL AND c.shown_by IS NOT NULL AND c.shown_at IS NOT NULL) e ON true
            """.formatted(BodyNameSql.at("c.set_at"));

    /** Selects the conditions that still need action; see {@link TrackedCondition#asked}. */
    static final String ASKED = "(c.status IN ('OPEN', 'SHOWN') OR c.status = 'LAPSED' AND i.kind = 'PROJECT')";

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final InitiativeLocks locks;

    ConditionTable(JdbcClient jdbc, JsonMapper json, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.json = json;
        this.locks = locks;
    }

    /** Inserts a condition. Its owner is the initiative's director or, if there is none, the matter's submitter. */
    void add(UUID id, UUID round, UUID item, org.hito.council.round.Condition condition, Instant now) {
        jdbc.sql("""
                        INSERT INTO council_condition (id, round, item, text, due, owner, status, set_at)
                        SELECT ?, ?, i.id, ?, ?, coalesce(n.stand_in, n.director, i.submitter), 'OPEN', ?
                        FROM council_item i LEFT JOIN initiative_view n ON n.id = i.initiative WHERE i.id = ?
                        """)
                .params(id, round, condition.text(), condition.due(), Timestamp.from(now), item)
                .update();
    }

    Optional<TrackedCondition> find(UUID id) {
        return jdbc.sql(CONDITIONS + " WHERE c.id = ?").param(id).query(ROW).optional();
    }

    /** The row lock serves the conditions of a body, which have no initiative. */
    TrackedCondition lock(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return jdbc.sql(CONDITIONS + " WHERE c.id = ? FOR UPDATE OF c")
                .param(id)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound("problem.condition-not-found"));
    }

    /** Locks the conditions of an initiative that still need action, in id order. */
    List<TrackedCondition> lockOutstanding(UUID initiative) {
        return jdbc.sql(CONDITIONS + " WHERE i.initiative = ? AND " + ASKED + " ORDER BY c.id FOR UPDATE OF c")
                .param(initiative)
                .query(ROW)
                .list();
    }

    List<TrackedCondition> lockOutstandingOf(Collection<UUID> items) {
        return jdbc.sql(CONDITIONS + " WHERE c.item = ANY (:items) AND " + ASKED + " ORDER BY c.id FOR UPDATE OF c")
                .param("items", items.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    List<TrackedCondition> lockDropped(Collection<UUID> items, Instant since) {
        return jdbc.sql(CONDITIONS + " WHERE c.item = ANY (:items) AND c.status = 'DROPPED' AND c.settled_at >= :since"
                        + " ORDER BY c.id FOR UPDATE OF c")
                .param("items", items.toArray(UUID[]::new))
                .param("since", Timestamp.from(since))
                .query(ROW)
                .list();
    }

    void reinstate(UUID id) {
        jdbc.sql("UPDATE council_condition SET status = CASE WHEN lapsed_at IS NULL THEN 'OPEN' ELSE 'LAPSED' END,"
                        + " settled_at = lapsed_at WHERE id = ?")
                .param(id)
                .update();
    }

    void shown(UUID id, TrackedCondition.Evidence evidence) {
        jdbc.sql("""
                        UPDATE council_condition SET status = 'SHOWN', shown = ?, evidence = ?, shown_by = ?, shown_at = ?,
                          settled_at = NULL
                        WHERE id = ?
                        """)
                .params(
                        evidence.text(),
                        json.writeValueAsString(evidence.documents()),
                        evidence.by(),
                        Timestamp.from(evidence.at()),
                        id)
                .update();
    }

    /** Records that the evidence was sent back. A condition that had lapsed before becomes lapsed again. */
    void sentBack(UUID id, String grounds, LocalDate due) {
        jdbc.sql("""
                        UPDATE council_condition SET status = CASE WHEN lapsed_at IS NULL THEN 'OPEN' ELSE 'LAPSED' END,
                          settled_at = lapsed_at, grounds = ?, due = ?
                        WHERE id = ?
                        """).params(grounds, due, id).update();
    }

    void lapsed(UUID id, Instant now) {
        settle(id, ConditionStatus.LAPSED, null, null, now);
        jdbc.sql("UPDATE council_condition SET lapsed_at = settled_at WHERE id = ?")
                .param(id)
                .update();
    }

    /** Reopens a lapsed condition as if it had never lapsed. */
    void revived(UUID id) {
        jdbc.sql("""
                        UPDATE council_condition SET status = CASE status WHEN 'LAPSED' THEN 'OPEN' ELSE status END,
                          settled_at = NULL, lapsed_at = NULL
                        WHERE id = ?
                        """).param(id).update();
    }

    void updateOwner(UUID id, UUID owner) {
        jdbc.sql("UPDATE council_condition SET owner = ? WHERE id = ?")
                .params(owner, id)
                .update();
    }

    void due(UUID id, LocalDate due) {
        jdbc.sql("UPDATE council_condition SET due = ? WHERE id = ?")
                .params(due, id)
                .update();
    }

    void extended(UUID id, String grounds, LocalDate due) {
        jdbc.sql("UPDATE council_condition SET grounds = ?, due = ? WHERE id = ?")
                .params(grounds, due, id)
                .update();
    }

    void extendedByChair(UUID id) {
        jdbc.sql("UPDATE council_condition SET extensions = extensions + 1 WHERE id = ?")
                .param(id)
                .update();
    }

    void settle(UUID id, ConditionStatus status, @Nullable UUID by, @Nullable String grounds, Instant now) {
        jdbc.sql("""
                        UPDATE council_condition SET status = :status, settled_by = :by, settled_at = :at,
                          grounds = coalesce(:grounds, grounds) WHERE id = :id
                        """)
                .param("status", status.name())
                .param("by", by)
                .param("at", Timestamp.from(now))
                .param("grounds", grounds)
                .param("id", id)
                .update();
    }
}
