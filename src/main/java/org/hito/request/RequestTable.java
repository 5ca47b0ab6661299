package org.hito.request;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.platform.Ids;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.list.SortKey;
import org.hito.platform.list.SqlSource;
import org.hito.platform.sql.Rows;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * SQL access to requests (runs of chamber-defined processes). It writes every change to the audit log. Callers check
 * who may read a request.
 */
@Component
public class RequestTable {

    private static final Rows<Request> ROW = Rows.of(Request.class);

    private final JdbcClient jdbc;
    private final AuditLog auditLog;
    private final CommunityCalendar calendar;

    RequestTable(JdbcClient jdbc, AuditLog auditLog, CommunityCalendar calendar) {
        this.jdbc = jdbc;
        this.auditLog = auditLog;
        this.calendar = calendar;
    }

    public Optional<Request> find(UUID id) {
        return jdbc.sql("SELECT * FROM request WHERE id = ?")
                .param(id)
                .query(ROW)
                .optional();
    }

    /** The request whose process has this business key. */
    public Optional<Request> ofProcess(@Nullable String businessKey) {
        return Optional.ofNullable(businessKey).flatMap(Ids::find).flatMap(this::find);
    }

    public List<Request> all(Collection<UUID> ids) {
        return jdbc.sql("SELECT * FROM request WHERE id = ANY (?)")
                .param(ids.toArray(UUID[]::new))
                .query(ROW)
                .list();
    }

    List<Request> openIn(UUID initiative) {
        return jdbc.sql("SELECT * FROM request WHERE initiative = ? AND status = 'OPEN' ORDER BY started_at, id")
                .param(initiative)
                .query(ROW)
                .list();
    }

    SqlSource<Request> of(UUID initiative) {
        return SqlSource.of(jdbc, "SELECT * FROM request WHERE initiative = :initiative", ROW)
                .param("initiative", initiative)
                .descending(SortKey.time("started_at"));
    }

    SqlSource<Request> all() {
        return SqlSource.of(jdbc, "SELECT * FROM request", ROW).descending(SortKey.time("started_at"));
    }

    /** The requests of these initiatives, and some others. */
    SqlSource<Request> of(Collection<UUID> initiatives, Collection<UUID> others) {
        return SqlSource.of(
                        jdbc, "SELECT * FROM request WHERE initiative = ANY (:initiatives) OR id = ANY (:others)", ROW)
                .param("initiatives", initiatives.toArray(UUID[]::new))
                .param("others", others.toArray(UUID[]::new))
                .descending(SortKey.time("started_at"));
    }

    /** The next number of the year. A lock instead of a sequence, so that a rejected form leaves no gap. */
    String nextReference() {
        jdbc.sql("SELECT pg_advisory_xact_lock(hashtext('request.reference'))")
                .query()
                .singleRow();
        String prefix = "SOL-" + calendar.today().getYear() + "-";
        int last = jdbc.sql("""
                        SELECT coalesce(max(CAST(split_part(reference, '-', 3) AS integer)), 0)
                        FROM request WHERE starts_with(reference, ?)
                        """).param(prefix).query(Integer.class).single();
        return prefix + String.format(Locale.ROOT, "%03d", last + 1);
    }

    void add(Request request) {
        jdbc.sql("""
                        INSERT INTO request (id, initiative, reference, type, definition, name, subject, requester,
                                             started_at, status)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, 'OPEN')
                        """)
                .params(
                        request.id(),
                        request.initiative(),
                        request.reference(),
                        request.type(),
                        request.definition(),
                        request.name(),
                        request.subject(),
                        request.requester(),
                        Timestamp.from(request.startedAt()))
                .update();
        auditLog.record(RequestRecords.TYPE.entry(RequestAuditEvents.STARTED, request));
    }

    void changeSubject(UUID id, String subject) {
        change(
                RequestAuditEvents.REVISED,
                jdbc.sql("UPDATE request SET subject = :subject WHERE id = :id AND subject <> :subject RETURNING *")
                        .param("id", id)
                        .param("subject", subject));
    }

    /** False if the request is no longer open. */
    boolean end(UUID id, @Nullable String endEvent, String outcome, Instant at) {
        return change(RequestAuditEvents.ENDED, jdbc.sql("""
                                UPDATE request SET status = 'ENDED', end_event = ?, outcome = ?, ended_at = ?
                                WHERE id = ? AND status = 'OPEN' RETURNING *
                                """).param(endEvent).params(outcome, Timestamp.from(at), id));
    }

    /** False if the request was cancelled already. */
    boolean cancel(UUID id, @Nullable String grounds, Instant at) {
        return change(RequestAuditEvents.CANCELLED, jdbc.sql("""
                                UPDATE request SET status = 'CANCELLED', grounds = ?, ended_at = coalesce(ended_at, ?)
                                WHERE id = ? AND status <> 'CANCELLED' RETURNING *
                                """).param(grounds).params(Timestamp.from(at), id));
    }

    private boolean change(String event, JdbcClient.StatementSpec update) {
        Optional<Request> changed = update.query(ROW).optional();
        changed.ifPresent(it -> auditLog.record(RequestRecords.TYPE.entry(event, it)));
        return changed.isPresent();
    }
}
