package org.hito.council.advisory;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.council.body.FirmPost;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotFound;
import org.hito.platform.sql.Cursor;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** SQL access to consultations and their advisers. */
@Component
class OpinionTable {

    static final String INITIATIVE = "SELECT initiative FROM council_opinion_request WHERE id = :id";

    private static final Rows<OpinionRequest> ROW = Rows.of(OpinionRequest.class);

    private static final String REQUESTS = """
            SELECT q.*, q.closed_at AS end_at, q.ended_by AS end_how, q.closed_by AS end_by, q.grounds AS end_grounds, (
              SELECT coalesce(json_agg(json_build_object('seat', o.seat, 'ordinal', o.ordinal, 'person', o.person,
                  'institution', o.institution, 'post', o.post, 'given', CASE WHEN o.given_at IS NOT NULL THEN
                    json_build_object('opinion', o.opinion, 'grounds', o.grounds, 'at', o.given_at) END) ORDER BY o.ordinal), '[]')
              FROM council_opinion o WHERE o.request = q.id) AS advisers
            FROM council_opinion_request q
            """;

    /**
     * The current user can see the initiative or was consulted. The per-row check is skipped for a user who sees no
     * initiative and was never consulted.
     */
    private static final String KNOWN = """
            (%s OR EXISTS (SELECT 1 FROM council_opinion WHERE person = :person))
            AND ((SELECT %s FROM initiative_view i WHERE i.id = q.initiative)
              OR EXISTS (SELECT 1 FROM council_opinion o WHERE o.request = q.id AND o.person = :person))
            """.formatted(InitiativeAccess.SEES_ANY, InitiativeAccess.SEEN);

    private final JdbcClient jdbc;
    private final InitiativeAccess access;
    private final JsonMapper json;
    private final InitiativeLocks locks;

    OpinionTable(JdbcClient jdbc, InitiativeAccess access, JsonMapper json, InitiativeLocks locks) {
        this.jdbc = jdbc;
        this.access = access;
        this.json = json;
        this.locks = locks;
    }

    void add(OpinionRequest request) {
        jdbc.sql("""
                        INSERT INTO council_opinion_request (id, body, initiative, phase, project, title, text, papers, asked_at, deadline)
                        VALUES (:id, :body, :initiative, :phase, :project, :title, :text, :papers, :askedAt, :deadline)
                        """)
                .param("id", request.id())
                .param("body", request.body())
                .param("initiative", request.initiative())
                .param("phase", request.phase() == null ? null : request.phase().name())
                .param("project", request.project())
                .param("title", request.title())
                .param("text", request.text())
                .param("papers", json.writeValueAsString(request.papers()))
                .param("askedAt", Timestamp.from(request.askedAt()))
                .param("deadline", Timestamp.from(request.deadline()))
                .update();
        for (Adviser adviser : request.advisers()) {
            FirmPost post = adviser.post();
            jdbc.sql("""
                            INSERT INTO council_opinion (request, seat, ordinal, person, institution, post)
                            VALUES (:request, :seat, :ordinal, :person, :institution, :post)
                            """)
                    .param("request", request.id())
                    .param("seat", adviser.seat())
                    .param("ordinal", adviser.ordinal())
                    .param("person", adviser.person())
                    .param("institution", adviser.institution())
                    .param("post", post == null ? null : post.name())
                    .update();
        }
    }

    OpinionRequest get(UUID id) {
        return jdbc.sql(REQUESTS + " WHERE q.id = ?")
                .param(id)
                .query(ROW)
                .optional()
                .orElseThrow(() -> new NotFound("problem.opinion-not-found"));
    }

    /** Locks the row, so that opinions and closing are serialised. It reads after locking, to see earlier commits. */
    OpinionRequest lock(UUID id) {
        locks.lockOwner(INITIATIVE, id);
        return get(id);
    }

    List<OpinionRequest> ofInitiative(UUID initiative) {
        return newestFirst("initiative", initiative);
    }

    List<OpinionRequest> ofProject(UUID project) {
        return newestFirst("project", project);
    }

    /**
     * The body's consultations that the current user may at least partly see, newest first, with one extra row for paging.
     *
     * @param after the cursor of the last row already read, or null
     */
    List<OpinionRequest> ofBody(UUID body, @Nullable Cursor after, int rows) {
        var query = access.bind(jdbc.sql(REQUESTS + " WHERE q.body = :body AND " + KNOWN
                        + (after == null ? "" : " AND (q.asked_at, q.id) < (:askedAt, :id)")
                        + " ORDER BY q.asked_at DESC, q.id DESC LIMIT :rows"))
                .param("body", body)
                .param("rows", rows);
        query = after == null
                ? query
                : query.param("askedAt", Timestamp.from(after.instant(0))).param("id", after.id(1));
        return query.query(ROW).list();
    }

    private List<OpinionRequest> newestFirst(String column, UUID id) {
        return jdbc.sql(REQUESTS + " WHERE q." + column + " = ? ORDER BY q.asked_at DESC, q.id")
                .param(id)
                .query(ROW)
                .list();
    }

    /** By id. */
    Map<UUID, String> titles(Collection<UUID> ids) {
        return jdbc
                .sql("SELECT id, title FROM council_opinion_request WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getString(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Map<UUID, Integer> adviserCounts(Collection<UUID> requests) {
        return jdbc
                .sql("SELECT request, count(*) FROM council_opinion WHERE request = ANY (?) GROUP BY request")
                .param(requests.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getObject(1, UUID.class), row.getInt(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    void give(UUID request, UUID seat, Adviser.Answer answer) {
        jdbc.sql("UPDATE council_opinion SET opinion = ?, grounds = ?, given_at = ? WHERE request = ? AND seat = ?")
                .params(answer.opinion().name(), answer.grounds(), Timestamp.from(answer.at()), request, seat)
                .update();
    }

    void end(UUID request, OpinionRequest.End end) {
        jdbc.sql("""
                        UPDATE council_opinion_request SET closed_at = :at, ended_by = :how, closed_by = :by, grounds = :grounds
                        WHERE id = :id
                        """)
                .param("at", Timestamp.from(end.at()))
                .param("how", end.how().name())
                .param("by", end.by())
                .param("grounds", end.grounds())
                .param("id", request)
                .update();
    }

    void moveDeadline(UUID request, Instant deadline) {
        jdbc.sql("UPDATE council_opinion_request SET deadline = ? WHERE id = ?")
                .params(Timestamp.from(deadline), request)
                .update();
    }
}
