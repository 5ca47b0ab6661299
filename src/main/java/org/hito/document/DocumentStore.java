package org.hito.document;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.audit.AuditEntry;
import org.hito.audit.AuditLog;
import org.hito.audit.AuditStream;
import org.hito.platform.CurrentUser;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.support.SqlBinaryValue;
import org.springframework.stereotype.Component;

/** Stores a checked file, and records its hash in the audit log. */
@Component
public class DocumentStore {

    private final CurrentUser currentUser;
    private final AuditLog auditLog;
    private final JdbcClient jdbc;
    private final Clock clock;

    DocumentStore(CurrentUser currentUser, AuditLog auditLog, JdbcClient jdbc, Clock clock) {
        this.currentUser = currentUser;
        this.auditLog = auditLog;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /**
     * Stores a file in the caller's transaction. The caller checks that the current user may upload it.
     *
     * @param form the form in which the file was attached, with its version
     */
    public DocumentView add(UUID initiativeId, CheckedFile file, @Nullable String form) {
        Instant now = clock.instant();
        DocumentView document = new DocumentView(
                UUID.randomUUID(),
                initiativeId,
                file.name(),
                file.mediaType(),
                file.size(),
                file.sha256(),
                currentUser.person(),
                now,
                null);
        file.store(bytes -> insert(document, bytes));
        auditLog.record(AuditEntry.of(AuditStream.initiative(initiativeId), DocumentAuditEvents.UPLOADED)
                .with("document", document.id().toString())
                .with("name", file.name())
                .with("mediaType", file.mediaType())
                .with("size", document.size())
                .with("uploadedAt", now.toString())
                // searches find by what entries hold
                .with("form", form == null ? null : form.replaceFirst(":\\d+$", ""))
                .reference(form)
                .evidence(java.util.Map.of(document.id().toString(), document.sha256())));
        return document;
    }

    private void insert(DocumentView document, SqlBinaryValue content) {
        jdbc.sql("""
                        INSERT INTO document (id, initiative, name, media_type, size, sha256, content, uploaded_by, uploaded_at)
                        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
                        """)
                .params(
                        document.id(),
                        document.initiative(),
                        document.name(),
                        document.mediaType(),
                        document.size(),
                        document.sha256(),
                        content,
                        document.uploadedBy(),
                        Timestamp.from(document.uploadedAt()))
                .update();
    }
}
