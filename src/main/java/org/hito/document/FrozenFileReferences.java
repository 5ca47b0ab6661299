package org.hito.document;

import java.time.Instant;

/**
 * Checks whether a file is part of a submitted dossier or a decision, which can no longer change. Their readers can still
 * open such a file after it is withdrawn.
 */
public interface FrozenFileReferences {

    /** Whether something that was frozen or decided no later than {@code until} contains the file. */
    boolean contain(DocumentView document, Instant until);
}
