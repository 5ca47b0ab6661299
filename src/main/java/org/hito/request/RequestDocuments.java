package org.hito.request;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.council.item.FrozenDocumentRenderer;
import org.hito.council.item.FrozenDocuments;
import org.hito.council.item.Item;
import org.hito.council.round.FinalDecisions;
import org.hito.document.DocumentView;
import org.hito.document.FrozenFileReferences;
import org.hito.form.FormValue;
import org.hito.platform.Ids;
import org.hito.platform.Rows;
import org.hito.platform.Sha256;
import org.hito.workflow.task.DoneStep;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the form answers with which requests (runs of chamber-defined processes) were submitted to the council. It
 * also supplies them for the documents of a council meeting, and for the files that auditors verify offline.
 */
@Component
class RequestDocuments implements FrozenDocuments, FrozenDocumentRenderer, FrozenFileReferences, FinalDecisions {

    private static final Rows<RequestDocument> ROW = Rows.of(RequestDocument.class);
    private static final Pattern PATH = Pattern.compile("/requests/([0-9a-f-]{36})/papers/([0-9]{1,9})");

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
        auditLog.record(AuditEntry.of(AuditStream.initiative(request.initiative()), RequestRecords.PUT_TO_COUNCIL)
                .with(RequestRecords.ID, request.id().toString())
                .with("reference", request.reference())
                .with("item", requestDocument.item().toString())
                .with("number", requestDocument.number())
                .with("submittedAt", requestDocument.at().toString())
                .with("sha256", Sha256.hex(requestDocument.content())));
    }

    /** Oldest first. */
    List<RequestDocument> of(UUID request) {
        return jdbc.sql("SELECT * FROM request_paper WHERE request = ? ORDER BY number")
                .param(request)
                .query(ROW)
                .list();
    }

    List<RequestDocument> with(DocumentView file) {
        return jdbc.sql(
                        """
                        SELECT p.* FROM request_paper p JOIN request r ON r.id = p.request
                        WHERE r.initiative = ? AND strpos(p.content, ?) > 0
                        """)
                .params(file.initiative(), file.id().toString())
                .query(ROW)
                .list();
    }

    @Override
    public boolean contain(DocumentView document, Instant until) {
        return jdbc.sql(
                        """
                        SELECT EXISTS (SELECT 1 FROM request_paper p JOIN request r ON r.id = p.request
                                       WHERE r.initiative = ? AND strpos(p.content, ?) > 0 AND p.at <= ?)
                        """)
                .params(document.initiative(), document.id().toString(), Timestamp.from(until))
                .query(Boolean.class)
                .single();
    }

    @Override
    public boolean handles(String path) {
        return PATH.matcher(path).matches();
    }

    @Override
    public Set<String> there(Collection<String> paths) {
        return jdbc.sql(
                        """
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
                        steps.stream().flatMap(it -> files(it.values())).toList()));
    }

    private static Stream<File> files(List<FormValue> values) {
        return values.stream().flatMap(value -> Stream.of(
                        value.documents().stream()
                                .map(it -> new File(UUID.fromString(it.id()), it.name(), value.label())),
                        files(value.inside()),
                        value.rows().stream().flatMap(RequestDocuments::files))
                .flatMap(it -> it));
    }

    /** The request has moved on, so a second vote would change nothing. */
    @Override
    public boolean isFinal(Item item) {
        return item.papers().stream().anyMatch(it -> handles(it.href()));
    }

    private Optional<RequestDocument> find(String path) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Ids.find(parts.group(1)).stream()
                .flatMap(it -> of(it).stream())
                .filter(it -> it.path().equals(path))
                .findFirst();
    }
}
