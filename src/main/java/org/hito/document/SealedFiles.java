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
import org.hito.platform.past.Past;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Whether files still are what the trail sealed when they were uploaded; what their own table says of them proves nothing. */
@Component
public class SealedFiles {

    static final String UPLOADED = "document.uploaded";

    private final History history;
    private final RecordCheck records;
    private final Past past;
    private final JdbcClient jdbc;

    SealedFiles(History history, RecordCheck records, Past past, JdbcClient jdbc) {
        this.history = history;
        this.records = records;
        this.past = past;
        this.jdbc = jdbc;
    }

    /**
     * Those of these ids that are documents of the initiative with another content than the trail sealed, or gone. Today, also while the past
     * is read: those are the ones that are handed out.
     */
    public Set<String> changed(UUID initiative, Collection<String> ids) {
        return past.now(() -> changedNow(initiative, ids));
    }

    private Set<String> changedNow(UUID initiative, Collection<String> ids) {
        List<UUID> asked = ids.stream().flatMap(it -> Ids.find(it).stream()).toList();
        if (asked.isEmpty()) {
            return Set.of();
        }
        // hashed where it lies: contents are large
        Map<String, String> found = jdbc
                .sql("SELECT id, encode(sha256(content), 'hex') FROM document WHERE initiative = ? AND id = ANY (?)")
                .params(initiative, asked.toArray(UUID[]::new))
                .query((row, n) -> Map.entry(row.getString(1), row.getString(2)))
                .list()
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Map<String, String> sealed =
                sealed(initiative, asked.stream().map(UUID::toString).collect(Collectors.toSet()));
        return ids.stream()
                .filter(it -> !Objects.equals(found.get(it), sealed.get(it)))
                .collect(Collectors.toSet());
    }

    /** The SHA-256 (hex) in the audit log; empty if the log has no upload of this document, so that no content matches. */
    public String recordedHash(DocumentView document) {
        String id = document.id().toString();
        return sealed(document.initiative(), Set.of(id)).getOrDefault(id, "");
    }

    /** Whoever comes upon a changed file finds it for everybody: pages and alarms need not wait for the next comparison. */
    public void tellChanged(DocumentView document) {
        AfterRequest.then(() -> records.named(
                Set.of(), Set.of(PageFiles.KIND), Set.of(document.id().toString())));
    }

    private Map<String, String> sealed(UUID initiative, Set<String> ids) {
        return ids.isEmpty() ? Map.of() : history.evidence(AuditStream.initiative(initiative), UPLOADED, ids);
    }
}
