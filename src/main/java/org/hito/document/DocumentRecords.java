package org.hito.document;

import static org.hito.audit.Comparison.AUTHOR;
import static org.hito.audit.Comparison.EVIDENCE;
import static org.hito.audit.record.ReadRule.READERS;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Comparison;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Row;
import org.hito.audit.Comparison.Rows;
import org.hito.audit.Comparison.Share;
import org.hito.audit.record.FilesOnPages;
import org.hito.audit.record.PageFiles;
import org.hito.audit.record.RecordDeclaration;
import org.hito.audit.record.RecordType;
import org.hito.audit.record.Searchable;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Declares the record type (entity metadata) for uploaded files, including the tamper check that compares their content
 * with the hash in the audit log.
 */
@Component
class DocumentRecords implements RecordDeclaration {

    private static final String DOCUMENT = "document";
    private static final String SIZE = "size";
    private static final String TYPE = "mediaType";
    private static final String AT = "uploadedAt";
    private static final Set<String> UPLOADED = Set.of(DocumentAuditEvents.UPLOADED);
    private static final List<String> ID = List.of(DOCUMENT);

    private static final String TOLD =
            "SELECT id, initiative, name, size, media_type, uploaded_by, uploaded_at, sha256 AS hash FROM document WHERE true";
    private static final String CHANGED = """
            SELECT * FROM (SELECT id, initiative, name, size, media_type, uploaded_by, uploaded_at, sha256, encode(sha256(content), 'hex') AS hash FROM document) it
            WHERE hash <> sha256
            """;

    private static final String NOT_WITHDRAWN =
            "(SELECT true FROM hito_past.withdrawn_documents gone WHERE gone.id = it.id) IS NULL";

    private static final String IN_ENTRY = """
            SELECT e.leaf || coalesce(v.data, '') FROM audit_entry e LEFT JOIN audit_value v USING (stream, seq)
            WHERE e.seq = CAST(:number AS bigint) AND e.stream =
            """;
    private static final String INITIATIVE_OF_STREAM = """
            SELECT CAST(substring(:stream from '^initiative:([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$') AS uuid)
            """;

    /** A file that no record uses is listed by the audit entry of its upload. */
    private static final String UPLOADS = """
            SELECT 3, '/initiatives/' || :id || '/history/' || seq, leaf FROM audit_entry
            WHERE stream = 'initiative:' || :id AND event = 'document.uploaded'
            """;

    private final JdbcClient jdbc;
    private final FilesOnPages pages;

    DocumentRecords(JdbcClient jdbc, FilesOnPages pages) {
        this.jdbc = jdbc;
        this.pages = pages;
    }

    @Override
    public List<RecordType<?>> recordTypes() {
        return List.of(RecordType.of("file", "document")
                .readableBy(READERS)
                .searchable(Searchable.of("file", "document it", "it.name", "/documents/{it.id}/details")
                        .dated("it.uploaded_at AT TIME ZONE :zone")
                        .onlyIf(NOT_WITHDRAWN))
                .events(DocumentAuditEvents.UPLOADED)
                .address("/documents/{id}")
                .titledBy("name")
                .files(PageFiles.onPage("/initiatives/{id}/history/{number}", IN_ENTRY + "'initiative:' || :id"))
                .files(PageFiles.onPage("/audit/streams/{stream}/{number}", IN_ENTRY + ":stream")
                        .ofInitiative(INITIATIVE_OF_STREAM))
                .files(PageFiles.places(UPLOADS))
                .comparedBy(this::comparisons));
    }

    private List<Comparison> comparisons() {
        List<String> loggedFields = List.of("name", SIZE, TYPE, EVIDENCE, AUTHOR, AT);
        return List.of(
                new Comparison(PageFiles.KIND, UPLOADED, ID, loggedFields, Match.EACH, new Files(TOLD))
                        .since(SIZE, TYPE, AT),
                // finds the files whose content does not match the hash in their row
                new Comparison(PageFiles.KIND, UPLOADED, ID, List.of(EVIDENCE), Match.SOME, new Files(CHANGED)));
    }

    private final class Files implements Rows {

        /** Ends in a WHERE condition, so that more can be appended. */
        private final String query;

        Files(String query) {
            this.query = query;
        }

        @Override
        public List<Row> all() {
            return rows(jdbc.sql(query));
        }

        @Override
        public List<Row> named(Set<String> ids) {
            return rows(jdbc.sql(query + " AND id = ANY (?)")
                    .param(ids.stream().flatMap(it -> Ids.find(it).stream()).toArray(UUID[]::new)));
        }

        @Override
        public List<Row> of(Share share) {
            return share.initiatives()
                    ? rows(jdbc.sql(query + " AND initiative >= ? AND initiative < ?")
                            .param(share.from())
                            .param(share.until()))
                    : List.of();
        }

        @Override
        public @Nullable String page(AuditStream history, Map<String, String> named) {
            return history.initiative()
                    // a file on no page was inserted into the table directly
                    .map(it -> pages.pageOf(it, named.getOrDefault(DOCUMENT, ""))
                            .orElse("/initiatives/" + it + "/dossier"))
                    .orElse(null);
        }
    }

    private static List<Row> rows(JdbcClient.StatementSpec statement) {
        return statement
                .query((row, n) -> {
                    String id = row.getString("id");
                    return new Row(
                            AuditStream.initiative(row.getObject("initiative", UUID.class)),
                            Map.of(
                                    DOCUMENT,
                                    id,
                                    "name",
                                    row.getString("name"),
                                    SIZE,
                                    row.getLong("size"),
                                    TYPE,
                                    row.getString("media_type"),
                                    EVIDENCE,
                                    Map.of(id, row.getString("hash")),
                                    AUTHOR,
                                    row.getString("uploaded_by"),
                                    AT,
                                    row.getTimestamp("uploaded_at").toInstant().toString()),
                            null);
                })
                .list();
    }
}
