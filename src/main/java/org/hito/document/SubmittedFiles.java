package org.hito.document;

import java.util.Set;
import java.util.UUID;

/** Knows which files the team of an initiative has submitted to its council. */
public interface SubmittedFiles {

    /** Contains the id of every file in a submitted dossier, and possibly ids of other records. */
    Set<String> ids(UUID initiative);
}
