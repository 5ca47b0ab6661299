package org.hito.document;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.audit.AuditStream;
import org.hito.audit.History;
import org.hito.audit.RecordCheck;
import org.hito.audit.record.PageFiles;
import org.hito.platform.AfterRequest;
import org.hito.platform.Ids;
import org.hito.platform.past.AsOfReader;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Checks whether uploaded files still match the hashes that the audit log recorded at upload. It does not trust the
 * hash in the document table, which could have been changed along with the content.
 */
@Component
public class FileIntegrityCheck {

    private final History history;
    private final RecordCheck records;
    private final AsOfReader asOfReader;
    private final JdbcClient jdbc;

    FileIntegrityCheck(History history, RecordCheck records, AsOfReader asOfReader, JdbcClient jdbc) {
        this.history = history;
        this.records = records;
        this.asOfReader = asOfReader;
        this.jdbc = jdbc;
    }

    /**
     * Returns those of the ids whose documents in the initiative are missing or differ from the audit log. Checks the
     * current content even for an as-of date, because that is what is served.
     */
    public Set<String> changed(UUID initiative, Collection<String> ids) {
        return asOfReader.now(() -> changedNow(initiative, ids));
    }

    private Set<String> changedNow(UUID initiative, Collection<String> ids) {
        List<UUID> requestedIds =
                ids.stream().flatMap(it -> Ids.find(it).stream()).toList();
        if (requestedIds.isEmpty()) {
            return Set.of();
        }
        // hashed in the database, because the content is large
        Map<String, String> found = jdbc
                .sql("SELECT id, encode(sha256(content), 'hex') FROM document WHERE initiative = ? AND id = ANY (?)")
                .params(initiative, requestedIds.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getString(1), row.getString(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Map<String, String> sealed = recordedHashes(
                initiative, requestedIds.stream().map(UUID::toString).collect(Collectors.toSet()));
        return ids.stream()
                .filter(it -> !Objects.equals(found.get(it), sealed.get(it)))
                .collect(Collectors.toSet());
    }

    /** The SHA-256 (hex) in the audit log; empty if the log has no upload of this document, so that no content matches. */
    public String recordedHash(DocumentView document) {
        String id = document.id().toString();
        return recordedHashes(document.initiative(), Set.of(id)).getOrDefault(id, "");
    }

    /** Triggers the record check for a changed file, so that pages and alarms show it without waiting for the next comparison. */
    public void reportChanged(DocumentView document) {
        AfterRequest.then(() -> records.named(
                Set.of(), Set.of(PageFiles.KIND), Set.of(document.id().toString())));
    }

    private Map<String, String> recordedHashes(UUID initiative, Set<String> ids) {
        return ids.isEmpty()
                ? Map.of()
                : history.evidence(AuditStream.initiative(initiative), DocumentAuditEvents.UPLOADED, ids);
    }
}
