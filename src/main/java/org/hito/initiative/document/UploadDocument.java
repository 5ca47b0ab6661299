package org.hito.initiative.document;

import java.util.UUID;
import org.hito.document.DocumentStore;
import org.hito.document.DocumentView;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.Initiatives;
import org.hito.platform.NotAllowed;
import org.hito.platform.StateConflict;
import org.hito.platform.lock.InitiativeLocks;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamSource;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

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

    UploadDocument(
            Initiatives initiatives,
            InitiativeAccess access,
            ObjectProvider<UploadGrant> uploadGrant,
            DocumentStore store,
            InitiativeLocks locks) {
        this.initiatives = initiatives;
        this.access = access;
        this.uploadGrant = uploadGrant;
        this.store = store;
        this.locks = locks;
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
        locks.lock(initiativeId);
        // Working group members have tasks in an initiative of which they see only their projects.
        boolean holdsTask = uploadGrant.stream().anyMatch(it -> it.mayUpload(initiativeId));
        Initiative initiative = holdsTask ? initiatives.get(initiativeId) : access.visible(initiativeId);
        if (!holdsTask && access.sight(initiative) != InitiativeAccess.Sight.TEAM) {
            throw new NotAllowed("problem.upload-not-allowed");
        }
        if (!initiative.status().open()) {
            throw new StateConflict("problem.initiative-is.CLOSED");
        }
        return store.add(initiativeId, fileName, content, form);
    }
}
