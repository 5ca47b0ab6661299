package org.hito.request;

import java.io.File;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.commons.codec.digest.DigestUtils;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.FrozenDocumentRenderer;
import org.hito.council.item.FrozenDocuments;
import org.hito.document.DocumentView;
import org.hito.document.FrozenFileReferences;
import org.hito.initiative.InitiativeAccess;
import org.hito.platform.sql.Rows;
import org.hito.workflow.task.answer.DoneStep;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the form answers with which requests (runs of chamber-defined processes) were submitted to the council. It
 * also supplies them for the documents of a council meeting, and for the files that auditors verify offline.
 */
@Component
class RequestDocuments implements FrozenDocuments, FrozenDocumentRenderer, FrozenFileReferences {

    private static final Rows<RequestDocument> ROW = Rows.of(RequestDocument.class);

    private final JdbcClient jdbc;
    private final JsonMapper json;
    private final AuditLog auditLog;

    RequestDocuments(JdbcClient jdbc, JsonMapper json, AuditLog auditLog) {
        this.jdbc = jdbc;
        this.json = json;
        this.auditLog = auditLog;
    }

    String write(List<DoneStep> steps) {
        return json.writeValueAsString(steps);
    }

    List<DoneStep> steps(RequestDocument requestDocument) {
        return List.of(json.readValue(requestDocument.content(), DoneStep[].class));
    }

    void add(Request request, RequestDocument requestDocument) {
        jdbc.sql("INSERT INTO request_paper (request, number, item, content, at) VALUES (?, ?, ?, ?, ?)")
                .params(
                        requestDocument.request(),
                        requestDocument.number(),
                        requestDocument.item(),
                        requestDocument.content(),
                        Timestamp.from(requestDocument.at()))
                .update();
        auditLog.record(AuditEntry.of(AuditStream.initiative(request.initiative()), RequestAuditEvents.PUT_TO_COUNCIL)
                .with(RequestRecords.ID, request.id().toString())
                .with("reference", request.reference())
                .with("item", requestDocument.item().toString())
                .with("number", requestDocument.number())
                .with("submittedAt", requestDocument.at().toString())
                .with("sha256", DigestUtils.sha256Hex(requestDocument.content())));
    }

    /** Oldest first. */
    List<RequestDocument> of(UUID request) {
        return jdbc.sql("SELECT * FROM request_paper WHERE request = ? ORDER BY number")
                .param(request)
                .query(ROW)
                .list();
    }

    /** A vote on a request that the council has decided. */
    record DecidedVote(UUID request, UUID item, UUID round) {}

    /** The initiatives that have put a request to a council and that the current user does not see, by the request's matter. */
    Map<UUID, UUID> unseenInitiatives(InitiativeAccess access) {
        Map<UUID, UUID> initiatives = new HashMap<>();
        access.bind(jdbc.sql("""
                SELECT p.item, i.id FROM request_paper p JOIN request r ON r.id = p.request JOIN initiative_view i ON i.id = r.initiative
                WHERE %s IS NOT TRUE
                """.formatted(InitiativeAccess.READABLE))).query(row -> {
            initiatives.put(row.getObject(1, UUID.class), row.getObject(2, UUID.class));
        });
        return initiatives;
    }

    /** Oldest first. */
    List<DecidedVote> decided(Collection<UUID> requests) {
        return jdbc.sql("""
                        SELECT p.request, p.item, r.id AS round FROM request_paper p JOIN council_round_view r ON r.item = p.item
                        WHERE p.request = ANY (?) AND r.status = 'CLOSED' ORDER BY p.number
                        """)
                .param(requests.toArray(UUID[]::new))
                .query(DecidedVote.class)
                .list();
    }

    /** Those of the requests on which the council has yet to decide. */
    Set<UUID> awaitingCouncil(Collection<UUID> requests) {
        return jdbc.sql("""
                        SELECT request FROM request_paper p WHERE request = ANY (?)
                          AND NOT EXISTS (SELECT 1 FROM council_round_view r WHERE r.item = p.item AND r.status IN ('CLOSED', 'WITHDRAWN'))
                        """)
                .param(requests.toArray(UUID[]::new))
                .query(UUID.class)
                .set();
    }

    /** The request of each matter that was put to a council, except in these initiatives. */
    Map<UUID, UUID> requestsByItem(Collection<UUID> except) {
        Map<UUID, UUID> requests = new HashMap<>();
        jdbc.sql(
                        "SELECT p.item, p.request FROM request_paper p JOIN request r ON r.id = p.request WHERE r.initiative <> ALL (?)")
                .param(except.toArray(UUID[]::new))
                .query(row -> {
                    requests.put(row.getObject("item", UUID.class), row.getObject("request", UUID.class));
                });
        return requests;
    }

    List<RequestDocument> with(DocumentView file) {
        return jdbc.sql("""
                        SELECT p.* FROM request_paper p JOIN request r ON r.id = p.request
                        WHERE r.initiative = ? AND strpos(p.content, ?) > 0
                        """)
                .params(file.initiative(), file.id().toString())
                .query(ROW)
                .list();
    }

    @Override
    public boolean contain(DocumentView document, Instant until) {
        return jdbc.sql("""
                        SELECT EXISTS (SELECT 1 FROM request_paper p JOIN request r ON r.id = p.request
                                       WHERE r.initiative = ? AND strpos(p.content, ?) > 0 AND p.at <= ?)
                        """)
                .params(document.initiative(), document.id().toString(), Timestamp.from(until))
                .query(Boolean.class)
                .single();
    }

    @Override
    public boolean handles(String path) {
        return RequestDocument.requestAt(path).isPresent();
    }

    @Override
    public Set<String> there(Collection<String> paths) {
        return jdbc.sql("""
                        SELECT path FROM (SELECT '/requests/' || request || '/papers/' || number AS path FROM request_paper) it
                        WHERE path = ANY (?)
                        """)
                .param(paths.toArray(String[]::new))
                .query(String.class)
                .set();
    }

    @Override
    public Optional<String> text(String path) {
        return find(path).map(RequestDocument::content);
    }

    @Override
    public Optional<RenderedDocument> read(String path) {
        return find(path)
                .map(this::steps)
                .map(steps -> new RenderedDocument(
                        null,
                        "request/steps :: steps",
                        steps,
                        steps.stream().flatMap(it -> File.in(it.values())).toList()));
    }

    private Optional<RequestDocument> find(String path) {
        return RequestDocument.requestAt(path).stream()
                .flatMap(it -> of(it).stream())
                .filter(it -> it.path().equals(path))
                .findFirst();
    }
}
