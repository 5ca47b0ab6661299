package org.hito.document;

import java.time.Instant;

/**
 * Checks whether an uploaded file belongs to something that can no longer change: a council decision, or a dossier (the
 * answers that an initiative submitted for approval). Users who may read those can still open the file after it is
 * withdrawn.
 */
public interface FrozenFileReferences {

    /** Whether something that was frozen or decided no later than {@code until} contains the file. */
    boolean contain(DocumentView document, Instant until);
}
