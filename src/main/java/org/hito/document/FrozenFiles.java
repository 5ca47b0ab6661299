package org.hito.document;

import java.time.Instant;

/** A kind of frozen dossier or decision that contains files. Its readers can still open such a file after its withdrawal. */
public interface FrozenFiles {

    /** Whether something that was frozen or decided no later than {@code until} contains the file. */
    boolean contain(DocumentView document, Instant until);
}
