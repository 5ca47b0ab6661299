package org.hito.document;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.TrailedRecords;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Where the trail holds what files are: their content by its hash. */
@Component
class DocumentRecords implements TrailedRecords {

    private static final String DOCUMENT = "document";
    private static final String SIZE = "size";
    private static final String TYPE = "mediaType";
    private static final String AT = "uploadedAt";
    private static final Set<String> UPLOADED = Set.of(SealedFiles.UPLOADED);
    private static final List<String> ID = List.of(DOCUMENT);

    private static final String TOLD =
            "SELECT id, initiative, name, size, media_type, uploaded_by, uploaded_at, sha256 AS hash FROM document WHERE true";
    private static final String CHANGED =
            """
            SELECT * FROM (SELECT id, initiative, name, size, media_type, uploaded_by, uploaded_at, sha256, encode(sha256(content), 'hex') AS hash FROM document) it
            WHERE hash <> sha256
            """;

    private final JdbcClient jdbc;
    private final ObjectProvider<FilePlaces> places;

    DocumentRecords(JdbcClient jdbc, ObjectProvider<FilePlaces> places) {
        this.jdbc = jdbc;
        this.places = places;
    }

    @Override
    public List<Kind> kinds() {
        List<String> told = List.of("name", SIZE, TYPE, EVIDENCE, AUTHOR, AT);
        return List.of(
                new Kind(FilePlaces.RECORD, UPLOADED, ID, told, Match.EACH, new Files(TOLD)).since(SIZE, TYPE, AT),
                // those whose content is another one than their rows tell
                new Kind(FilePlaces.RECORD, UPLOADED, ID, List.of(EVIDENCE), Match.SOME, new Files(CHANGED)));
    }

    private final class Files implements Rows {

        /** Ends in a condition that others may follow. */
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
                    .map(it -> places.getObject().page(it, named.getOrDefault(DOCUMENT, "")))
                    .orElse(null);
        }
    }

    private static List<Row> rows(JdbcClient.StatementSpec asked) {
        return asked.query((row, n) -> {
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
