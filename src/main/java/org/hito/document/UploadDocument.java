package org.hito.document;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentActor;
import org.hito.platform.NotAllowed;
import org.hito.platform.StateMoved;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.support.SqlBinaryValue;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Stores an evidence file of an initiative: its team may, and whoever holds a task in it. The same file twice is two. */
@Component
public class UploadDocument {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final ObjectProvider<UploadRight> rights;
    private final FileCheck check;
    private final CurrentActor currentActor;
    private final Trail trail;
    private final JdbcClient jdbc;
    private final Clock clock;

    UploadDocument(
            Initiatives initiatives,
            InitiativeAccess access,
            ObjectProvider<UploadRight> rights,
            FileCheck check,
            CurrentActor currentActor,
            Trail trail,
            JdbcClient jdbc,
            Clock clock) {
        this.initiatives = initiatives;
        this.access = access;
        this.rights = rights;
        this.check = check;
        this.currentActor = currentActor;
        this.trail = trail;
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** For a file that is already in memory. */
    @Transactional
    public DocumentView execute(UUID initiativeId, String fileName, byte[] content) {
        return execute(initiativeId, fileName, content, null);
    }

    /** For a file that is already in memory and is attached in a form. */
    @Transactional
    public DocumentView execute(UUID initiativeId, String fileName, byte[] content, @Nullable String form) {
        return stream(initiativeId, fileName, new ByteArrayResource(content), form);
    }

    /**
     * Stores a file without loading it into memory.
     *
     * @param form in which it was attached, with its version: the history shows it, even if the form is rejected afterwards
     */
    @Transactional
    public DocumentView stream(UUID initiativeId, String fileName, InputStreamSource content, @Nullable String form) {
        // Members of a working group hold tasks in an initiative of which they see their projects only.
        boolean holdsTask = rights.stream().anyMatch(it -> it.mayUpload(initiativeId));
        Initiative initiative = holdsTask ? initiatives.get(initiativeId) : access.visible(initiativeId);
        if (!holdsTask && access.sight(initiative) != InitiativeAccess.Sight.TEAM) {
            throw new NotAllowed("problem.upload-not-allowed");
        }
        if (!initiative.status().open()) {
            throw new StateMoved("problem.initiative-is.CLOSED");
        }
        CheckedFile file = check.accept(fileName, content);
        Instant now = clock.instant();
        DocumentView document = new DocumentView(
                UUID.randomUUID(),
                initiativeId,
                file.name(),
                file.mediaType(),
                file.size(),
                file.sha256(),
                currentActor.person(),
                now,
                null);
        file.store(bytes -> insert(document, bytes));
        trail.record(TrailEntry.of(AuditStream.initiative(initiativeId), SealedFiles.UPLOADED)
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
        jdbc.sql(
                        """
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
