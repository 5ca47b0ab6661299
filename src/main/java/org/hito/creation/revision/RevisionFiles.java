package org.hito.creation.revision;

import java.time.Instant;
import java.util.stream.Stream;
import org.hito.document.DocumentView;
import org.hito.document.FrozenFileReferences;
import org.hito.initiative.Initiative;
import org.hito.initiative.Initiatives;
import org.hito.initiative.document.FileNamingTexts;
import org.hito.initiative.document.ReadGrant;
import org.springframework.stereotype.Component;

/** Lets whoever may read a submitted revision read its files, also after they are withdrawn. */
@Component
class RevisionFiles implements ReadGrant, FrozenFileReferences, FileNamingTexts {

    private final RevisionSubmissions submissions;
    private final VisibleRevisions revisions;
    private final Initiatives initiatives;

    RevisionFiles(RevisionSubmissions submissions, VisibleRevisions revisions, Initiatives initiatives) {
        this.submissions = submissions;
        this.revisions = revisions;
        this.initiatives = initiatives;
    }

    @Override
    public Stream<String> namingTexts() {
        return Stream.of("""
                SELECT s.content FROM creation_revision_submission s JOIN creation_revision r ON r.id = s.revision
                WHERE r.initiative = :owner
                """);
    }

    @Override
    public boolean mayRead(DocumentView document) {
        if (!contain(document, Instant.MAX)) {
            return false;
        }
        Initiative initiative = initiatives.get(document.initiative());
        return revisions.of(initiative).stream()
                .flatMap(it -> revisions.submissions(initiative, it).stream())
                .anyMatch(it -> names(it, document));
    }

    @Override
    public boolean contain(DocumentView document, Instant until) {
        return submissions.in(document.initiative()).stream()
                .anyMatch(it -> !it.at().isAfter(until) && names(it, document));
    }

    private static boolean names(RevisionSubmission submission, DocumentView document) {
        return submission.content().contains("\"" + document.id() + "\"");
    }
}
