package org.hito.document;

import java.util.Set;
import java.util.UUID;

/** Lists the uploaded files that an initiative's team has submitted to its council for approval. */
public interface SubmittedFiles {

    /** Contains the id of every file in a submitted dossier, and possibly ids of other records. */
    Set<String> ids(UUID initiative);
}
