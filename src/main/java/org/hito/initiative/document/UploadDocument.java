package org.hito.initiative.document;

import java.util.Objects;
import java.util.UUID;
import org.hito.document.CheckedFile;
import org.hito.document.DocumentStore;
import org.hito.document.DocumentView;
import org.hito.document.FileCheck;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Stores an evidence file of an initiative. Its team and anyone with a task in it may upload. Uploading the same file twice
 * creates two documents.
 */
@Component
public class UploadDocument {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final ObjectProvider<UploadGrant> uploadGrant;
    private final DocumentStore store;
    private final InitiativeLocks locks;
    private final FileCheck check;
    private final TransactionTemplate transaction;

    UploadDocument(
            Initiatives initiatives,
            InitiativeAccess access,
            ObjectProvider<UploadGrant> uploadGrant,
            DocumentStore store,
            InitiativeLocks locks,
            FileCheck check,
            TransactionTemplate transaction) {
        this.initiatives = initiatives;
        this.access = access;
        this.uploadGrant = uploadGrant;
        this.store = store;
        this.locks = locks;
        this.check = check;
        this.transaction = transaction;
    }

    /** For a file that is already in memory. */
    public DocumentView execute(UUID initiativeId, String fileName, byte[] content) {
        return execute(initiativeId, fileName, content, null);
    }

    /** For a file that is already in memory and is attached in a form. */
    public DocumentView execute(UUID initiativeId, String fileName, byte[] content, @Nullable String form) {
        return stream(initiativeId, fileName, new ByteArrayResource(content), form);
    }

    /**
     * Stores a file without loading it into memory. Its check can take long, so that comes before the lock.
     *
     * @param form in which it was attached, with its version: the history shows it, even if the form is rejected afterwards
     */
    public DocumentView stream(UUID initiativeId, String fileName, InputStreamSource content, @Nullable String form) {
        requireAllowed(initiativeId);
        CheckedFile file = check.accept(fileName, content);
        return Objects.requireNonNull(transaction.execute(status -> {
            locks.lock(initiativeId);
            requireAllowed(initiativeId);
            return store.add(initiativeId, file, form);
        }));
    }

    private void requireAllowed(UUID initiativeId) {
        // Working group members have tasks in an initiative of which they see only their projects.
        boolean holdsTask = uploadGrant.stream().anyMatch(it -> it.mayUpload(initiativeId));
        Initiative initiative = holdsTask ? initiatives.get(initiativeId) : access.visible(initiativeId);
        if (!holdsTask && access.sight(initiative) != InitiativeAccess.Sight.TEAM) {
            throw new NotAllowed("problem.upload-not-allowed");
        }
        if (!initiative.status().open()) {
            throw new StateConflict("problem.initiative-is.CLOSED");
        }
    }
}
