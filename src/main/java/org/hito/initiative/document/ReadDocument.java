package org.hito.initiative.document;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.record.SearchScope;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.document.FileChangedException;
import org.hito.document.FileDownload;
import org.hito.document.FileIntegrityCheck;
import org.hito.document.FrozenFileReferences;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiative;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.TeamAccess;
import org.hito.platform.RequestCache;
import org.hito.platform.database.StoredBytes;
import org.hito.platform.problem.NotAllowed;
import org.hito.platform.problem.NotFound;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Serves an evidence file to users who have a {@link ReadGrant}, or who may see its initiative and pass every
 * {@link DocumentReadRule}.
 */
@Component
public class ReadDocument {

    private final Documents documents;
    private final InitiativeAccess access;
    private final ObjectProvider<DocumentReadRule> rules;
    private final ObjectProvider<ReadGrant> grants;
    private final FileIntegrityCheck fileIntegrityCheck;
    private final JdbcClient jdbc;
    private final TeamAccess team;
    private final ObjectProvider<FrozenFileReferences> frozen;
    private final People people;
    private final Clock clock;

    ReadDocument(
            Documents documents,
            InitiativeAccess access,
            ObjectProvider<DocumentReadRule> rules,
            ObjectProvider<ReadGrant> grants,
            FileIntegrityCheck fileIntegrityCheck,
            JdbcClient jdbc,
            TeamAccess team,
            ObjectProvider<FrozenFileReferences> frozen,
            People people,
            Clock clock) {
        this.documents = documents;
        this.access = access;
        this.rules = rules;
        this.grants = grants;
        this.fileIntegrityCheck = fileIntegrityCheck;
        this.jdbc = jdbc;
        this.team = team;
        this.frozen = frozen;
        this.people = people;
        this.clock = clock;
    }

    /** Returns the document if the current user may read it. */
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

    /** Like {@link #find}, without loading a file of the user's own initiative. */
    public boolean isReadable(UUID id, @Nullable UUID initiative) {
        return initiative != null && team.readsConfidential(initiative)
                || find(id.toString()).isPresent();
    }

    public boolean mayRead(DocumentView document) {
        try {
            requireRead(document);
            return true;
        } catch (NotAllowed | NotFound denied) {
            return false;
        }
    }

    /**
     * An SQL condition that holds for every file that the current user may read.
     *
     * @param named the condition that one of the {@link FileNamingTexts} names the file
     */
    public String searchCondition(SearchScope scope, String initiative, String named) {
        return "%s OR %s OR %s AND %s"
                .formatted(scope.worksIn(initiative), grantedIn(scope, initiative), scope.sees(initiative), named);
    }

    /** The SQL condition that the initiative is among the {@link ReadGrant#otherInitiatives}. */
    public String grantedIn(SearchScope scope, String initiative) {
        UUID[] granted = RequestCache.read(
                new GrantedTo(people.current().id()),
                () -> grants.stream()
                        .flatMap(ReadGrant::otherInitiatives)
                        .distinct()
                        .toArray(UUID[]::new));
        scope.bind(it -> it.param("granted", granted));
        return initiative + " = ANY (:granted)";
    }

    private record GrantedTo(UUID person) {}

    /** The document, if the current user may see it in a list. That includes a withdrawn file, without its name. */
    public DocumentView listed(String id) {
        DocumentView document = documents.find(id).orElseThrow(() -> new NotFound("problem.document-not-found"));
        requireSee(document);
        return document;
    }

    /** Whether a frozen dossier or decision contains the file. One that was frozen after the withdrawal does not. */
    public boolean isFrozen(DocumentView document) {
        Instant until = Objects.requireNonNullElseGet(document.withdrawnAt(), clock::instant);
        return frozen.stream().anyMatch(it -> it.contain(document, until));
    }

    /** The name under which the file was uploaded, even if it is withdrawn. Only for those who may open it. */
    public String uploadedName(DocumentView document) {
        return documents.uploadedName(document);
    }

    private void requireRead(DocumentView document) {
        requireSee(document);
        if (document.withdrawn() && !people.current().has(Role.AUDITOR) && !isFrozen(document)) {
            throw new NotFound("problem.document-withdrawn");
        }
    }

    private void requireSee(DocumentView document) {
        if (grants.stream().anyMatch(it -> it.mayRead(document))) {
            return;
        }
        Initiative initiative = access.visible(document.initiative());
        InitiativeAccess.Sight sight = access.sight(initiative);
        rules.orderedStream().forEach(it -> it.check(document, sight));
    }

    /** The stored content with the hash that the audit log recorded for it. */
    public FileDownload download(DocumentView document) {
        return new FileDownload(
                uploadedName(document),
                document.mediaType(),
                fileIntegrityCheck.recordedHash(document),
                stored(document.id()));
    }

    /** Streams what was uploaded; {@link FileChangedException} if the stored content no longer matches the audit log. */
    public void send(DocumentView document, HttpServletResponse response) throws IOException {
        try {
            download(document).send(response);
        } catch (FileChangedException changed) {
            fileIntegrityCheck.reportChanged(document);
            throw changed;
        }
    }

    /** The stored content, changed or not: for a proof, whose reader compares it with the audit log. */
    public StoredBytes stored(UUID document) {
        return StoredBytes.of(jdbc, "document", document);
    }
}
