package org.hito.document;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import java.util.UUID;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.NotAllowed;
import org.hito.platform.NotFound;
import org.hito.platform.database.StoredBytes;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Hands out an evidence file to those whom a module grants it, and who see its initiative and whom no rule keeps from it. */
@Component
public class ReadDocument {

    private final Documents documents;
    private final InitiativeAccess access;
    private final ObjectProvider<DocumentReadRule> rules;
    private final ObjectProvider<ReadGrant> grants;
    private final SealedFiles sealed;
    private final JdbcClient jdbc;
    private final TeamAccess team;

    ReadDocument(
            Documents documents,
            InitiativeAccess access,
            ObjectProvider<DocumentReadRule> rules,
            ObjectProvider<ReadGrant> grants,
            SealedFiles sealed,
            JdbcClient jdbc,
            TeamAccess team) {
        this.documents = documents;
        this.access = access;
        this.rules = rules;
        this.grants = grants;
        this.sealed = sealed;
        this.jdbc = jdbc;
        this.team = team;
    }

    /** The document, if the acting person may read it. */
    @Transactional(readOnly = true)
    public DocumentView view(String id) {
        DocumentView document = documents.find(id).orElseThrow(() -> new NotFound("problem.document-not-found"));
        requireRead(document);
        return document;
    }

    /** The document, if it exists and the current user may read it. Its name follows the rule of its content. */
    public Optional<DocumentView> find(String id) {
        return documents.find(id).filter(it -> team.readsConfidential(it.initiative()) || mayRead(it));
    }

    public boolean mayRead(DocumentView document) {
        try {
            requireRead(document);
            return true;
        } catch (NotAllowed | NotFound denied) {
            return false;
        }
    }

    private void requireRead(DocumentView document) {
        if (grants.stream().anyMatch(it -> it.mayRead(document))) {
            return;
        }
        Initiative initiative = access.visible(document.initiative());
        InitiativeAccess.Sight sight = access.sight(initiative);
        rules.forEach(it -> it.check(document, sight));
    }

    /** The stored content with the hash that the audit log recorded for it. */
    public FileDownload download(DocumentView document) {
        return new FileDownload(
                document.name(), document.mediaType(), sealed.recordedHash(document), stored(document.id()));
    }

    /** Streams what was uploaded; {@link FileChanged} if the stored content no longer matches the audit log. */
    public void send(DocumentView document, HttpServletResponse response) throws IOException {
        try {
            download(document).send(response);
        } catch (FileChanged changed) {
            sealed.tellChanged(document);
            throw changed;
        }
    }

    /** The stored content, changed or not: for a proof, whose reader compares it with the audit log. */
    public StoredBytes stored(UUID document) {
        return StoredBytes.of(jdbc, "document", document);
    }
}
